//go:build go1.27

package environment

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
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
func (fs *faults) addTrouble(s course.Step, event int) (felt bool) {
	for i := range fs.troubles {
		if fs.troubles[i].event == event {
			return fs.troubles[i].felt
		}
	}
	fs.troubles = append(fs.troubles, trouble{Step: s, event: event})
	return false
}

// trouble returns a fault of the machine with a verb and a callback, which is "" for a disk, or nil.
func (m *machine) trouble(verb nemesis.Verb, callback string) *trouble {
	for i := range m.w.faults.troubles {
		if t := &m.w.faults.troubles[i]; t.Verb == verb && t.Callback == callback && t.Nodes.Has(m.id) {
			return t
		}
	}
	return nil
}

// suffers is like trouble, for a call that meets the fault.
func (m *machine) suffers(verb nemesis.Verb, callback string) *trouble {
	t := m.trouble(verb, callback)
	if t != nil && !t.felt {
		t.felt = true
		m.noteActed(t.event)
		m.w.Tally.noteLateEffect(t.event, verb, course.Crash{})
	}
	return t
}

// expire ends the trouble or the lie of a step, if it is in force.
func (fs *faults) expire(event int) {
	if l := fs.liars.lieOf(event); l != nil {
		clear(l.receivers[:])
		fs.timeline.traceExpiry(fs.current.course.Steps[event])
	}
	i := slices.IndexFunc(fs.troubles, func(t trouble) bool { return t.event == event })
	if i < 0 {
		return
	}
	ended := fs.troubles[i].Step
	fs.troubles = slices.Delete(fs.troubles, i, i+1)
	fs.timeline.traceExpiry(ended)
	fs.processes.onNodes(ended.Nodes, func(m *machine) bool {
		return m.endDelaysIf(func(h *delay) bool { return h.callback != "" && m.trouble(nemesis.Stall, h.callback) == nil })
	})
}

// diskDelay returns by how much a fault delays a sync.
func (m *machine) diskDelay() time.Duration {
	if t := m.suffers(nemesis.SlowDisk, ""); t != nil {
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
	at := w.Places.callbacks[callback]
	if at == nil {
		if callback == "" || strings.Contains(callback, "\n") || len(w.Places.callbacks) == maxCallbacks {
			p.Refuse("callback %q (give each callback a constant name of one line; there can be %d)", callback, maxCallbacks)
			return false
		}
		at = w.Places.addPlace(course.CallbackPrefix+callback, course.CallbackPrefix+callback)
		at.Callback = callback
		w.Places.callbacks[callback] = at
		w.Places.Callbacks = append(w.Places.Callbacks, at)
	}
	at.MayWait = at.MayWait || mayWait
	at.MayFail = at.MayFail || mayFail
	w.Ledger.noteName(at.Callback)
	p.pass(at)
	return true
}

// Stalled reports whether a step stalls a callback.
func (p *Process) Stalled(callback string) bool {
	return p.enter(callback, false, false) && p.machine.suffers(nemesis.Stall, callback) != nil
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
	if p.machine.suffers(nemesis.Fail, callback) == nil {
		return nil
	}
	p.machine.traceName("gets an error from ", callback)
	return fmt.Errorf("injected failure of %s", callback)
}

func (p *Process) awaitStall(callback string) {
	m := p.machine
	if p.mayDelay() && m.suffers(nemesis.Stall, callback) != nil {
		m.traceName("stalls in ", callback)
		p.wait(delay{due: clock.Never, callback: callback})
	}
}
