//go:build go1.27

package environment

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// A trouble is a fault of a callback or a disk that is in force. It outlasts a crash, and has an effect only if a node
// makes a call that it applies to.
type trouble struct {
	course.Step
	event int // the index of its step
	felt  bool
}

// addTrouble begins the fault of a step, unless its trigger has done so. It reports whether a call has met the fault.
func (w *World) addTrouble(s course.Step, event int) (felt bool) {
	for i := range w.troubles {
		if w.troubles[i].event == event {
			return w.troubles[i].felt
		}
	}
	w.troubles = append(w.troubles, trouble{Step: s, event: event})
	return false
}

// trouble returns a fault of the machine with a verb and a callback, which is "" for a disk, or nil.
func (m *machine) trouble(verb course.Verb, callback string) *trouble {
	for i := range m.w.troubles {
		if t := &m.w.troubles[i]; t.Verb == verb && t.Callback == callback && t.Nodes.Has(m.id) {
			return t
		}
	}
	return nil
}

// suffers is like trouble, for a call that meets the fault.
func (m *machine) suffers(verb course.Verb, callback string) *trouble {
	t := m.trouble(verb, callback)
	if t != nil && !t.felt {
		t.felt = true
		m.noteActed(t.event)
		m.w.Tally.noteLateEffect(t.event, verb, course.Crash{})
	}
	return t
}

// expire ends the trouble or the lie of a step, if it is in force.
func (w *World) expire(event int) {
	if l := w.lieOf(event); l != nil {
		clear(l.receivers[:])
		w.traceExpiry(w.course.Steps[event])
	}
	i := slices.IndexFunc(w.troubles, func(t trouble) bool { return t.event == event })
	if i < 0 {
		return
	}
	ended := w.troubles[i].Step
	w.troubles = slices.Delete(w.troubles, i, i+1)
	w.traceExpiry(ended)
	w.onNodes(ended.Nodes, func(m *machine) bool {
		return m.endHolds(func(h *hold) bool { return h.callback != "" && m.trouble(course.Stall, h.callback) == nil })
	})
}

// diskDelay returns by how much a fault delays a sync.
func (m *machine) diskDelay() time.Duration {
	if t := m.suffers(course.SlowDisk, ""); t != nil {
		return t.By
	}
	return 0
}

// maxCallbacks bounds the names of callbacks.
const maxCallbacks = 256

// enter is called at a callback. It reports whether faults apply, which they do not in a check.
func (p *Process) enter(callback string, mayWait, mayFail bool) bool {
	if !p.mayAct() || !p.isWorking() {
		return false
	}
	w := p.machine.w
	at := w.callbacks[callback]
	if at == nil {
		if callback == "" || strings.Contains(callback, "\n") || len(w.callbacks) == maxCallbacks {
			p.Refuse("callback %q (give each callback a constant name of one line; there can be %d)", callback, maxCallbacks)
			return false
		}
		at = w.addPlace(course.CallbackPrefix+callback, course.CallbackPrefix+callback)
		at.Callback = callback
		w.callbacks[callback] = at
		w.Callbacks = append(w.Callbacks, at)
	}
	at.MayWait = at.MayWait || mayWait
	at.MayFail = at.MayFail || mayFail
	w.Ledger.noteName(at.Callback)
	p.pass(at)
	return true
}

// Stalled reports whether a step stalls a callback.
func (p *Process) Stalled(callback string) bool {
	return p.enter(callback, false, false) && p.machine.suffers(course.Stall, callback) != nil
}

// MayStall waits while a step stalls a callback.
func (p *Process) MayStall(callback string) {
	if p.enter(callback, true, false) {
		p.awaitStall(callback)
	}
}

// MayFail is like MayStall, and then returns an error if a step lets the callback fail.
func (p *Process) MayFail(callback string) error {
	if !p.enter(callback, true, true) {
		return nil
	}
	p.awaitStall(callback)
	if p.machine.suffers(course.Fail, callback) == nil {
		return nil
	}
	p.machine.traceName("gets an error from ", callback)
	return fmt.Errorf("injected failure of %s", callback)
}

func (p *Process) awaitStall(callback string) {
	m := p.machine
	if p.mayHold() && m.suffers(course.Stall, callback) != nil {
		m.traceName("stalls in ", callback)
		p.hold(hold{due: never, callback: callback})
	}
}

// Suits reports whether the nodes have anything on which a search could use a verb, as far as their runs have shown.
func (w *World) Suits(verb course.Verb) bool {
	switch verb {
	case course.Delay:
		return w.spec.Goroutines && w.pace.TakesTime()
	case course.SlowDisk:
		return w.spec.Goroutines && w.pace.TakesTime() && (w.HasDirs || len(w.Files) > 0)
	case course.FailDisk:
		return w.HasDirs
	case course.Reset:
		return w.HasConns
	case course.Stall:
		return len(w.Callbacks) > 0
	case course.Fail:
		return slices.ContainsFunc(w.Callbacks, func(at *Place) bool { return at.MayFail })
	}
	return !verb.IsLie() || w.spec.HasLiars
}
