//go:build go1.27

package sockets

import (
	"bytes"
	"net"

	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
)

// This file has the methods that touch the caller's buffer, and nothing else. The race detector counts what they do for
// their caller, as it does for package syscall. Package goroutines knows the file by its name.

func (s *stream) Read(b []byte) (int, error) {
	data, err := s.take(len(b))
	return copy(b, data), err
}

func (s *stream) Write(b []byte) (int, error) {
	n, err := s.write(b)
	return noteRead(b[:n]), err
}

func (u *udpSocket) Read(b []byte) (int, error) {
	if len(b) == 0 { // package net then makes no system call
		return 0, u.opError("read", "", u.check())
	}
	first, err := u.take("read")
	return copy(b, first.data), err
}

func (u *udpSocket) ReadFrom(b []byte) (int, net.Addr, error) {
	first, err := u.take("recvfrom")
	return copy(b, first.data), netAddr(u.network, first.from), err
}

func (u *udpSocket) Write(b []byte) (int, error) {
	n, err := u.write(b, u.remote)
	return noteRead(b[:n]), u.opError("write", "write", err)
}

func (u *udpSocket) WriteTo(b []byte, addr net.Addr) (int, error) {
	n, err := u.writeTo(b, addr)
	return noteRead(b[:n]), err
}

// noteRead shows the detector that b was read, and returns its length.
func noteRead(b []byte) int {
	if goroutines.DetectsRaces() {
		return len(bytes.Clone(b))
	}
	return len(b)
}
