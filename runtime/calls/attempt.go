//go:build go1.27

package calls

import (
	"errors"
	"fmt"
	"runtime/debug"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/waits"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// The client is not under test, and the search calls it in ways that its authors may have ruled out.
// So a call that panics or never returns does not fail the run. It is reported in a note.

var (
	errPanic  = errors.New("the client panics")
	errSilent = errors.New("the call does not return")
)

// An attempt is a call that runs in a goroutine of its own.
type attempt struct {
	name        string
	hasDeadline bool // a method without one may wait for ever on purpose, as one that takes the next message does
	goroutine   int
	abandoned   time.Duration // when
	done        chan error
}

// protect returns a panic of f as an error.
func (s *session) protect(f func() error) (err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("%w: %v", errPanic, r)
			stack := string(debug.Stack())
			frame, _ := waits.Innermost(stack)
			s.note("panic "+frame.Func, fmt.Sprintf("the client's library panics %s: %v", waits.Where(stack), r))
		}
	}()
	return f()
}

func (s *session) note(key, text string) {
	if run := s.cluster.Run; run != nil {
		run.Note(key, text)
	}
}

// within calls f, and abandons it after some time.
func (s *session) within(name string, hasDeadline bool, d time.Duration, f func() error) error {
	a, timer := &attempt{name: name, hasDeadline: hasDeadline, done: make(chan error, 1)}, time.NewTimer(d)
	defer timer.Stop()
	go func() {
		a.goroutine = crash.CurrentGoroutine()
		a.done <- s.protect(f)
	}()
	select {
	case err := <-a.done:
		return err
	case <-timer.C:
		s.mu.Lock()
		defer s.mu.Unlock()
		a.abandoned, s.abandoned = player.Now(), append(s.abandoned, a)
		return errSilent
	}
}

// noteUnreturned reports the calls that have been abandoned long ago, and still run.
func (s *session) noteUnreturned() {
	var stacks []string
	for _, a := range s.abandoned {
		if len(a.done) > 0 || s.cluster.Run.Calm(a.abandoned) < spec.Patience {
			continue
		}
		if stacks == nil {
			stacks = waits.Stacks()
		}
		for _, stack := range stacks {
			if waits.GoroutineOf(stack) == a.goroutine && (a.hasDeadline || waits.AtLock(stack)) {
				s.note("unreturned "+a.name, fmt.Sprintf("a call of %s never returns: it waits %s", a.name, waits.Where(stack)))
			}
		}
	}
}
