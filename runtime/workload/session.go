//go:build go1.27

package workload

import (
	"slices"
	"sync"

	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// Session returns the number of the session whose operation the caller performs, so that a
// workload's functions can keep a connection, a token or a cursor for each:
//
//	Read: func(machine, key string) (string, error) { return connect(workload.Session()).Get(key) },
//
// Each client has its own session, and so do the final checks. The operations of a session never
// overlap. If an operation times out, its client continues in a new session, like a process in
// Jepsen. Sessions are numbered from 1, across the workloads of a cluster.
//
// Session panics unless it is called on the goroutine on which a workload has called the function.
func Session() int {
	id := crash.CurrentGoroutine()
	callers.Lock()
	defer callers.Unlock()
	for _, c := range slices.Backward(callers.all) {
		if c.goroutine == id {
			return c.session
		}
	}
	panic("workload.Session: no workload has called this function (call it in one such as Read, before starting a goroutine)")
}

// callers are the goroutines that are in a function of the harness. The signatures of those
// functions have no room for a context.
var callers struct {
	sync.Mutex
	all []caller
}

type caller struct {
	goroutine int
	session   int
}

// enterSession makes the goroutine one of a session, until it calls leaveSession.
func enterSession(session int) (goroutine int) {
	goroutine = crash.CurrentGoroutine()
	callers.Lock()
	defer callers.Unlock()
	callers.all = append(callers.all, caller{goroutine, session})
	return goroutine
}

func leaveSession(goroutine int) {
	callers.Lock()
	defer callers.Unlock()
	for i, c := range slices.Backward(callers.all) {
		if c.goroutine == goroutine {
			callers.all = slices.Delete(callers.all, i, i+1)
			return
		}
	}
}

// sessionOf returns the number of a client's session, and begins one if it has none.
func (d *driver) sessionOf(c *client) int {
	if c.session == 0 {
		*d.sessions++
		c.session = *d.sessions
	}
	return c.session
}
