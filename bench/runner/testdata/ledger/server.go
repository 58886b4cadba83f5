// Package ledger is a server for the tests of the runner, in the layout of a small server. It adds up
// deposits, and does not write those after the third to its disk until it is closed for the day.
package ledger

import (
	"fmt"
	"net"
	"os"
	"sync"
	"time"
)

type state int

const (
	stateOpen state = iota
	stateBusy
	stateClosed
)

type server struct {
	fixed bool

	mu       sync.Mutex
	state    state
	deposits int
	saved    int
	began    time.Time
}

// Serve answers requests until its machine ends.
func Serve(fixed bool) {
	s := &server{fixed: fixed, began: time.Now()}
	s.load()
	conn, err := net.ListenPacket("udp", ":7000")
	for buf := make([]byte, 64); err == nil; {
		var n int
		var from net.Addr
		n, from, err = conn.ReadFrom(buf)
		request := string(buf[:n])
		go func() { conn.WriteTo([]byte(s.handle(request)), from) }()
	}
	panic(err)
}

func (s *server) load() {
	for {
		if _, err := os.Stat(fmt.Sprint(s.deposits + 1)); err != nil {
			break
		}
		s.deposits++
	}
	s.saved = s.deposits
}

func (s *server) handle(request string) string {
	switch request {
	case "deposit":
		s.deposit()
	case "close":
		s.close()
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return fmt.Sprint(s.deposits, " ", time.Since(s.began))
}

func (s *server) deposit() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.deposits++
	s.state = stateBusy
	if s.deposits <= 3 || s.fixed {
		s.state = stateOpen
		s.save()
	}
}

func (s *server) close() {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.state == stateClosed {
		return
	}
	s.save()
	s.state = stateClosed
}

func (s *server) save() {
	for s.saved < s.deposits {
		s.saved++
		if err := os.WriteFile(fmt.Sprint(s.saved), nil, 0o644); err != nil {
			panic(err)
		}
	}
}
