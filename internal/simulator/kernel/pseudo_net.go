//go:build linux

package kernel

import (
	"encoding/binary"
	"net/netip"
	"strings"
	"syscall"
)

// The files of /proc/net that depend on the machine.

func netDev(k *Kernel) string {
	text := "Inter-|   Receive                                                |  Transmit\n" +
		" face |bytes    packets errs drop fifo frame compressed multicast|bytes    packets errs drop fifo colls carrier compressed\n"
	for _, f := range k.interfaces() {
		text += "  " + f.name + ":" + zeros(16) + "\n"
	}
	return text
}

func netRoute(k *Kernel) string {
	network := netip.PrefixFrom(k.ip, 24).Masked().Addr()
	return "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT\n" +
		"eth0\t" + words(network.AsSlice()) + "\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0\n"
}

// words writes an address as Linux does: as numbers of 32 bits in the byte order of the machine.
func words(ip []byte) (text string) {
	for ; len(ip) > 0; ip = ip[4:] {
		text += hex(uint64(binary.LittleEndian.Uint32(ip)), 8)
	}
	return strings.ToUpper(text)
}

// eachSocket joins a line for each socket of a family.
func (k *Kernel) eachSocket(family int, line func(s *socket) string) string {
	k.net.mu.Lock()
	defer k.net.mu.Unlock()
	var text strings.Builder
	seen := map[uint64]bool{}
	for _, d := range k.open {
		if d != nil && d.family == family && !seen[d.inode] {
			seen[d.inode] = true
			text.WriteString(line(d.socket))
		}
	}
	return text.String()
}

// socketTable is /proc/net/tcp and its like.
func (k *Kernel) socketTable(family, kind int) string {
	const established, closed = 1, 7
	endpoint := func(a Addr) string {
		var ip [16]byte
		if a.IP.IsValid() && !a.IP.IsUnspecified() {
			ip = a.IP.As16()
		}
		return words(ip[bitIf(family == syscall.AF_INET, 12):]) + ":" + strings.ToUpper(hex(uint64(a.Port), 4))
	}
	now, slot, uid := k.net.now(), 0, decimal(k.id(syscall.SYS_GETEUID))
	return "  sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode\n" +
		k.eachSocket(family, func(s *socket) string {
			if s.kind != kind || !s.local.IP.IsValid() {
				return ""
			}
			state := byte(closed)
			if s.tcp() {
				state = s.tcpState(now)
			} else if s.peer.IP.IsValid() {
				state = established
			}
			slot++
			return "   " + decimal(slot-1) + ": " + endpoint(s.local) + " " + endpoint(s.peer) + " " + strings.ToUpper(hex(uint64(state), 2)) +
				" 00000000:00000000 00:00000000 00000000 " + uid + " 0 " + decimal(int(s.inode)) + " 1 0000000000000000 0\n"
		})
}

func unixTable(k *Kernel) string {
	const accepts, unconnected, connected = 1 << 16, 1, 3
	return "Num       RefCount Protocol Flags    Type St Inode Path\n" + k.eachSocket(syscall.AF_UNIX, func(s *socket) string {
		state := unconnected
		if s.other != nil {
			state = connected
		}
		return strings.TrimSpace("0000000000000000: 00000002 00000000 "+hex(uint64(bitIf(s.listener != nil, accepts)), 8)+" "+
			hex(uint64(s.kind), 4)+" "+hex(uint64(state), 2)+" "+decimal(int(s.inode))+" "+strings.ReplaceAll(s.local.Path, "\x00", "@")) + "\n"
	})
}

func portRange(*Kernel) string {
	return decimal(firstEphemeral) + "\t" + decimal(firstEphemeral+ephemerals-1) + "\n"
}
