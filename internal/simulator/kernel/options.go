//go:build linux

package kernel

import (
	"encoding/binary"
	"math"
	"net/netip"
	"syscall"
	"time"
)

// An option of a socket. All can be set and read back. Those that are named here have an effect.
type option struct{ level, name int }

// These are not in package syscall, or not on every architecture.
const (
	soReusePort    = 15
	tcpUserTimeout = 18
	solMPTCP       = 284
	solTLS         = 282
)

var (
	reuseAddr          = option{syscall.SOL_SOCKET, syscall.SO_REUSEADDR}
	reusePort          = option{syscall.SOL_SOCKET, soReusePort}
	broadcast          = option{syscall.SOL_SOCKET, syscall.SO_BROADCAST}
	passCredentials    = option{syscall.SOL_SOCKET, syscall.SO_PASSCRED}
	sendBuffer         = option{syscall.SOL_SOCKET, syscall.SO_SNDBUF}
	receiveBuffer      = option{syscall.SOL_SOCKET, syscall.SO_RCVBUF}
	linger             = option{syscall.SOL_SOCKET, syscall.SO_LINGER} // seconds; negative: off
	keepAlive          = option{syscall.SOL_SOCKET, syscall.SO_KEEPALIVE}
	keepIdle           = option{syscall.IPPROTO_TCP, syscall.TCP_KEEPIDLE}
	keepInterval       = option{syscall.IPPROTO_TCP, syscall.TCP_KEEPINTVL}
	keepCount          = option{syscall.IPPROTO_TCP, syscall.TCP_KEEPCNT}
	userTimeout        = option{syscall.IPPROTO_TCP, tcpUserTimeout}
	v6only             = option{syscall.IPPROTO_IPV6, syscall.IPV6_V6ONLY}
	multicastInterface = option{syscall.IPPROTO_IP, syscall.IP_MULTICAST_IF}
	multicastLoop      = option{syscall.IPPROTO_IP, syscall.IP_MULTICAST_LOOP}
	multicastLoop6     = option{syscall.IPPROTO_IPV6, syscall.IPV6_MULTICAST_LOOP}
	udpSegment         = option{syscall.IPPROTO_UDP, 103} // UDP_SEGMENT; UDP_GRO needs no effect, as it only allows coalescing

	// How long a call that blocks waits, by Mode, in nanoseconds.
	timeouts = [2]option{{syscall.SOL_SOCKET, syscall.SO_RCVTIMEO}, {syscall.SOL_SOCKET, syscall.SO_SNDTIMEO}}
)

// An optionRule says which values an option has.
type optionRule struct {
	option
	initial, initialTCP int // the second if it differs
	least, most         int // others are invalid; both zero: any
	flag                bool
}

var optionRules = []optionRule{
	{option: sendBuffer, initial: 212992, initialTCP: 16384},
	{option: receiveBuffer, initial: 212992, initialTCP: 131072},
	{option: keepIdle, initial: 7200, least: 1, most: 32767},
	{option: keepInterval, initial: 75, least: 1, most: 32767},
	{option: keepCount, initial: 9, least: 1, most: 127},
	{option: userTimeout, most: math.MaxInt32},
	{option: udpSegment, most: math.MaxUint16},
	{option: linger, initial: -1},
	{option: keepAlive, flag: true},
	{option: reuseAddr, flag: true},
	{option: reusePort, flag: true},
	{option: broadcast, flag: true},
	{option: passCredentials, flag: true},
	{option: v6only, flag: true},
	{option: multicastLoop, initial: 1, flag: true},
	{option: multicastLoop6, initial: 1, flag: true},
	{option: option{syscall.SOL_SOCKET, syscall.SO_RCVLOWAT}, initial: 1},
	{option: option{syscall.IPPROTO_TCP, syscall.TCP_NODELAY}, flag: true},
	{option: option{syscall.IPPROTO_TCP, syscall.TCP_MAXSEG}, initial: 1448},
	{option: option{syscall.IPPROTO_IP, syscall.IP_TTL}, initial: 64, least: 1, most: 255},
	{option: option{syscall.IPPROTO_IP, syscall.IP_MULTICAST_TTL}, initial: 1, most: 255},
	{option: option{syscall.IPPROTO_IPV6, syscall.IPV6_UNICAST_HOPS}, initial: 64, most: 255},
	{option: option{syscall.IPPROTO_IPV6, syscall.IPV6_MULTICAST_HOPS}, initial: 1, most: 255},
}

// refusedOptions would change which bytes arrive, or promise an event, and the simulation does not
// have them. They can only be turned off.
var refusedOptions = []struct {
	option
	called string
	off    int
}{
	{option{syscall.SOL_SOCKET, syscall.SO_ATTACH_FILTER}, "SO_ATTACH_FILTER", 0},
	{option{syscall.SOL_SOCKET, 42}, "SO_PEEK_OFF", -1},
	{option{syscall.SOL_SOCKET, 50}, "SO_ATTACH_BPF", 0},
	{option{syscall.SOL_SOCKET, 51}, "SO_ATTACH_REUSEPORT_CBPF", 0},
	{option{syscall.SOL_SOCKET, 52}, "SO_ATTACH_REUSEPORT_EBPF", 0},
	{option{syscall.SOL_SOCKET, 60}, "SO_ZEROCOPY", 0},
	{option{syscall.IPPROTO_IP, syscall.IP_ADD_SOURCE_MEMBERSHIP}, "IP_ADD_SOURCE_MEMBERSHIP", 0},
	{option{syscall.IPPROTO_IP, syscall.IP_BLOCK_SOURCE}, "IP_BLOCK_SOURCE", 0},
	{option{syscall.IPPROTO_TCP, 19}, "TCP_REPAIR", 0},
	{option{syscall.IPPROTO_TCP, 31}, "TCP_ULP", 0},
	{option{syscall.IPPROTO_UDP, 1}, "UDP_CORK", 0},
	{option{syscall.IPPROTO_UDP, 100}, "UDP_ENCAP", 0},
}

// refusal is the name of an option that cannot have a value, or nothing.
func (o option) refusal(value int) string {
	for _, r := range refusedOptions {
		if r.option == o && value != r.off {
			return r.called
		}
	}
	return ""
}

func (o option) rule() optionRule {
	for i := range optionRules {
		if optionRules[i].option == o {
			return optionRules[i]
		}
	}
	return optionRule{}
}

// The limits of SO_SNDBUF and SO_RCVBUF. Linux doubles what is asked for, for its own records.
const (
	leastSendBuffer    = 4608
	leastReceiveBuffer = 2304
	mostBuffer         = 4 << 20 // net.core.wmem_max and rmem_max
)

// option is the value of an option that was set, or else the one that a socket begins with.
func (s *socket) option(o option) int {
	if v, ok := s.options[o]; ok {
		return v
	}
	r := o.rule()
	if r.initialTCP != 0 && s.tcp() {
		return r.initialTCP
	}
	return r.initial
}

func (s *socket) setOption(o option, value int) {
	if s.options == nil {
		s.options = map[option]int{}
	}
	s.options[o] = value
}

func (s *socket) v6only() bool { return s.family == syscall.AF_INET6 && s.options[v6only] != 0 }

// hasLevel reports whether s has options of a protocol.
func (s *socket) hasLevel(level int) bool {
	switch level {
	case syscall.SOL_SOCKET:
		return true
	case syscall.IPPROTO_TCP:
		return s.tcp()
	case syscall.IPPROTO_UDP:
		return s.udp()
	case solTLS: // it needs TCP_ULP
		return false
	case syscall.IPPROTO_IPV6:
		return s.family == syscall.AF_INET6
	case solMPTCP: // unless it has fallen back to TCP; of a remote socket that is not known
		return s.protocol == ipprotoMPTCP && (s.other == nil || s.other.protocol == ipprotoMPTCP)
	}
	return !s.unix()
}

// SetOption sets an option of a socket. For SO_LINGER a negative time means off.
func (k *Kernel) SetOption(fd, level, name, value int) error {
	d, err := k.getSocket(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return err
	}
	return d.change(option{level, name}, value)
}

// change sets an option, if the value is valid.
func (s *socket) change(o option, value int) error {
	switch r := o.rule(); {
	case !s.hasLevel(o.level) && s.unix():
		return syscall.EOPNOTSUPP
	case !s.hasLevel(o.level):
		return syscall.ENOPROTOOPT
	case o.refusal(value) != "":
		s.k.net.refuse("socket option " + o.refusal(value) + caller())
		return syscall.ENOPROTOOPT
	case value == -1 && r.most == 255: // the default number of hops
		value = r.initial
	case r.most != 0 && (value < r.least || value > r.most), o == v6only && s.bound:
		return syscall.EINVAL
	case r.flag && value != 0:
		value = 1
	case o.level != syscall.SOL_SOCKET:
	case o == sendBuffer || o.name == syscall.SO_SNDBUFFORCE:
		s.setBuffer(sendBuffer, value, leastSendBuffer, o != sendBuffer)
		return nil
	case o == receiveBuffer || o.name == syscall.SO_RCVBUFFORCE:
		s.setBuffer(receiveBuffer, value, leastReceiveBuffer, o != receiveBuffer)
		return nil
	}
	s.setOption(o, value)
	s.watch()
	s.watchWindow()
	return nil
}

func (s *socket) setBuffer(o option, size, least int, force bool) {
	most := uint(mostBuffer)
	if force {
		most = math.MaxInt32 / 2
	}
	if s.setOption(o, max(2*int(min(uint(size), most)), least)); s.in == nil {
		return
	}
	now := s.k.net.now()
	if c := s.other.far; c != nil && !c.over {
		c.outbound.send(packet{kind: packetBuffers, stream: c.stream, n: s.buffers()}, now)
	}
	s.resize(now)
}

// Option is the value of an option. SO_ERROR is how a connect has failed, or that the
// connection was reset.
func (k *Kernel) Option(fd, level, name int) (int, error) {
	d, err := k.getSocket(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return 0, err
	}
	return d.query(option{level, name})
}

// query is the value of an option, or of something that is read like one.
func (s *socket) query(o option) (int, error) {
	switch {
	case !s.hasLevel(o.level) && (o.level == syscall.IPPROTO_TCP || o.level == solMPTCP) && s.family == syscall.AF_INET6:
		return 0, syscall.ENOPROTOOPT
	case !s.hasLevel(o.level):
		return 0, syscall.EOPNOTSUPP
	case o.level != syscall.SOL_SOCKET:
	case o.name == syscall.SO_ERROR:
		return int(errno(s.takeError(s.k.net.now()))), nil
	case o.name == syscall.SO_TYPE:
		return s.kind, nil
	case o.name == syscall.SO_DOMAIN:
		return s.family, nil
	case o.name == syscall.SO_PROTOCOL:
		return s.protocol, nil
	case o.name == syscall.SO_ACCEPTCONN && s.listener != nil:
		return 1, nil
	}
	return s.option(o), nil
}

func (k *Kernel) callSetsockopt(a Args) (int, error) {
	d, err := k.getSocket(int(a.A))
	defer k.net.mu.Unlock()
	if err != nil {
		return 0, err
	}
	o, b := option{int(a.B), int(a.C)}, memory(a.D, a.E)
	for _, m := range memberships {
		if m.option == o && d.hasLevel(o.level) {
			if len(b) < m.to {
				return 0, syscall.EINVAL
			}
			group, _ := netip.AddrFromSlice(b[m.from:m.to])
			return 0, d.setMembership(group, m.join)
		}
	}
	value, err := o.decode(b)
	if err != nil {
		return 0, err
	}
	return 0, d.change(o, value)
}

// decode makes a number of the value of an option. Of a structure that has no effect it keeps the first.
func (o option) decode(b []byte) (int, error) {
	le := binary.LittleEndian
	switch {
	case o == linger && len(b) >= 8:
		if le.Uint32(b) == 0 {
			return -1, nil
		}
		return int(le.Uint32(b[4:])), nil
	case (o == timeouts[Read] || o == timeouts[Write]) && len(b) >= 16:
		seconds, micro := int64(le.Uint64(b)), le.Uint64(b[8:])
		if micro >= 1e6 {
			return 0, syscall.EDOM
		}
		return int(time.Duration(min(max(seconds, 0), math.MaxInt32))*time.Second + time.Duration(micro)*time.Microsecond), nil
	case o == linger || o == timeouts[Read] || o == timeouts[Write]:
	case o == multicastInterface && len(b) >= 4:
		return interfaceOf(b), nil
	case len(b) >= 4:
		return int(int32(le.Uint32(b))), nil
	case o.level == syscall.IPPROTO_IP && len(b) > 0:
		return int(b[0]), nil
	case o.rule().option != o: // a short string, such as the name of a device
		return 1, nil
	}
	return 0, syscall.EINVAL
}

func (k *Kernel) callGetsockopt(a Args) (int, error) {
	o := option{int(a.B), int(a.C)}
	var room [syscall.SizeofTCPInfo]byte
	b, err := k.encodeOption(room[:0], int(a.A), o)
	if err != nil {
		return 0, err
	}
	if o == peerCredentials && len(b) == 0 {
		b = k.appendCredentials(b)
	}
	size := (*uint32)(pointer(a.E))
	*size = uint32(copy(memory(a.D, uintptr(*size)), b))
	return 0, nil
}

var (
	peerCredentials = option{syscall.SOL_SOCKET, syscall.SO_PEERCRED}
	tcpInfo         = option{syscall.IPPROTO_TCP, syscall.TCP_INFO}
)

// encodeOption appends the value of an option as getsockopt gives it. It appends nothing
// for the credentials of a peer, which are those of the program.
func (k *Kernel) encodeOption(b []byte, fd int, o option) ([]byte, error) {
	d, err := k.getSocket(fd)
	defer k.net.mu.Unlock()
	if err != nil {
		return nil, err
	}
	v, err := d.query(o)
	switch le := binary.LittleEndian; o {
	case linger:
		return le.AppendUint32(le.AppendUint32(b, uint32(min(v+1, 1))), uint32(max(v, 0))), err
	case timeouts[Read], timeouts[Write]:
		return le.AppendUint64(le.AppendUint64(b, uint64(v/1e9)), uint64(v%1e9/1e3)), err
	case peerCredentials:
		if d.unix() && (d.listener != nil || d.joined) {
			return b, err
		}
		return le.AppendUint64(le.AppendUint32(b, 0), math.MaxUint64), err // no process, user or group
	case tcpInfo: // nothing is measured
		return append(append(b, d.tcpState(k.net.now())), make([]byte, syscall.SizeofTCPInfo-1)...), err
	default:
		return le.AppendUint32(b, uint32(v)), err
	}
}

// tcpState is the state of s, as Linux numbers it.
func (s *socket) tcpState(now instant) byte {
	const established, synSent, finWait2, closed, closeWait, listen = 1, 2, 5, 7, 8, 10
	switch {
	case s.listener != nil:
		return listen
	case s.connected > now:
		return synSent
	case !s.established(now):
		return closed
	case s.in.finished(now):
		return closeWait
	case s.shut[Write]:
		return finWait2
	}
	return established
}
