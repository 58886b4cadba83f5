package sockets

import (
	"encoding/binary"
	"errors"
	"net"
	"slices"
	"testing"
	"unsafe"

	"golang.org/x/sys/unix"
)

func segmentMessage(size uint16) []byte {
	b := make([]byte, unix.CmsgSpace(2))
	h := (*unix.Cmsghdr)(unsafe.Pointer(&b[0]))
	h.Level, h.Type = unix.IPPROTO_UDP, unix.UDP_SEGMENT
	h.SetLen(unix.CmsgLen(2))
	binary.NativeEndian.PutUint16(b[unix.CmsgLen(0):], size)
	return b
}

// QUIC libraries send many datagrams in one call.
func TestSegments(t *testing.T) {
	for _, test := range []struct {
		option  int
		message []byte
		size    int
		want    []int // nil: EINVAL
	}{
		{0, segmentMessage(10), 30, []int{10, 10, 10}},
		{20, nil, 45, []int{20, 20, 5}},
		{20, segmentMessage(40), 45, []int{40, 5}},
		{20, segmentMessage(0), 45, []int{45}},
		{20, nil, 0, []int{0}},
		{1, nil, 129, nil},
	} {
		c := listenPacket(t, "udp4", "127.0.0.1:0").(*net.UDPConn)
		var err error
		must(c.SyscallConn()).Control(func(fd uintptr) { err = unix.SetsockoptInt(int(fd), unix.IPPROTO_UDP, unix.UDP_SEGMENT, test.option) })
		if err != nil {
			t.Fatal(err)
		}
		sent := make([]byte, test.size)
		for i := range sent {
			sent[i] = byte(i)
		}
		_, _, err = c.WriteMsgUDP(sent, test.message, c.LocalAddr().(*net.UDPAddr))
		if test.want == nil && !errors.Is(err, unix.EINVAL) || test.want != nil && err != nil {
			t.Fatalf("%+v: %v", test, err)
		}
		for _, size := range test.want {
			got := make([]byte, 200)
			if got = got[:must(c.Read(got))]; !slices.Equal(got, sent[:size]) {
				t.Fatalf("%+v: got %v, want %v", test, got, sent[:size])
			}
			sent = sent[size:]
		}
	}
}
