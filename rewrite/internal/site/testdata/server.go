// Each place that is a site by default has its kind in a comment on its line, and its text unless that is the line's.
package server

import (
	"errors"
	"log"
	"os"
	"sync"
	"sync/atomic"
)

type server struct {
	mu     sync.Mutex
	n      int
	closed bool
	count  atomic.Int32
	inbox  chan int
}

func (s *server) accessor() int { return s.n }

func (s *server) gaps(quick bool) { // lock entry
	s.mu.Lock()
	if quick {
		s.mu.Unlock() // lock
		return
	}
	n := s.n      // statement
	s.mu.Unlock() // gap
	n++           // lock
	s.mu.Lock()
	s.n = n       // statement
	s.mu.Unlock() // lock
}

func (s *server) getter() int { // lock entry
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.n
}

func (s *server) lockInHeader() { // lock entry
	switch s.mu.Lock(); { // channel switch s.mu.Lock(); { ... }
	}
}

func (s *server) lockInBlock(n int) { // statement entry
	n++ // lock
	{
		s.mu.Lock()
		s.n = n
	}
}

func (s *server) loop() { // statement entry
	for { // lock
		s.mu.Lock()
		s.mu.Unlock() // gap
	}
}

func (s *server) checks() { // statement entry
	if s.closed { // channel if s.closed { ... }
		return
	}
	s.inbox <- 1   // channel
	s.count.Add(1) // channel
	select {
	case n := <-s.inbox: // channel
		_ = n
	default: // channel
	}
	s.count.Add(2) // atomic
	_ = s.n
}

func (s *server) errors() error { // statement entry
	_, err := os.Stat( // statement _, err := os.Stat("a")
		"a", /* first */
	)
	if err != nil { // error _, err := os.Stat("a"); if err != nil {
		log.Print("no a") // log
		return err
	}
	if err := os.Remove("a"); errors.Is(err, os.ErrNotExist) { // error
		log.Fatal(err)
	}
	return nil
}

var literal = func(s *server) { // lock func(s *server) {
	s.mu.Lock()
	defer s.mu.Unlock()
}
