//go:build go1.27

package environment

import "github.com/ijongo/ijongo/runtime/tool/wire"

// This file says what the latest run is worth to a search: whether its nodes had work, and its checks something to judge.

// HasWorked reports whether a node has accepted a request. Without operations, nodes work by themselves.
func (w *World) HasWorked() bool {
	for _, op := range w.Tally.Ops {
		if op.Called > op.Rejected {
			return true
		}
	}
	return len(w.Tally.Ops) == 0
}

// HasGivenUp reports whether a node has given up after faults that allow it to. That is the end for which the search
// has drawn those faults, and the mild runs test the rest.
func (w *World) HasGivenUp() bool { return w.Tally.Waived == wire.GaveUp }

// Taken returns how many calls of an operation have returned without a response, as those do that need none. A call on
// a node that has crashed since does not count, because that node might still have rejected it.
func (w *World) Taken(op int) (n int) {
	for _, r := range w.checks.History.Requests {
		if r.Op == op && r.Response == 0 && r.HasReturned && !r.Callee.HasEnded() {
			n++
		}
	}
	return n
}

// HadSubject reports whether the run has given a declared check something to judge.
func (w *World) HadSubject(name string) bool {
	return w.checks.HadSubject(&w.current.spec.Checks, name)
}
