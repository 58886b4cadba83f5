//go:build go1.27

package workload

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// The functions know their session after they have blocked, too.
func TestSession(t *testing.T) {
	f, busy := newFake(t, 1, ""), map[int]bool{}
	Counter{Options: patient, Eventual: true, Read: func(string) (int, error) { return 0, nil }, Increment: func(string) error {
		before := Session()
		if busy[before] {
			t.Errorf("session %d has two operations at once", before)
		}
		busy[before] = true
		f.yield()
		if busy[before] = false; Session() != before {
			t.Errorf("session %d has become %d", before, Session())
		}
		return nil
	}}.Attach(f)
	if f.run(10); len(busy) != 3 {
		t.Errorf("sessions %v, want two of writers and that of the final checks", busy)
	}
}

func TestSessionEndsWithTimeout(t *testing.T) {
	d := newDriver(newFake(t, 1, ""), "Set", Options{Timeout: time.Millisecond})
	at, sessions := route{d.checker, "a"}, make(chan int)
	for range 2 {
		d.perform(d.begin(at, "read"), func() (string, error) { sessions <- Session(); return "", nil })
	}
	if a, b := <-sessions, <-sessions; a+b != 3 {
		t.Errorf("sessions %d and %d, want 1 and 2", a, b)
	}
}

func TestSessionElsewhere(t *testing.T) {
	defer func() {
		if got := fmt.Sprint(recover()); !strings.HasPrefix(got, "workload.Session: no workload has called") {
			t.Errorf("panic %q", got)
		}
	}()
	Session()
}
