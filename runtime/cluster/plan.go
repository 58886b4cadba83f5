package cluster

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// An injection is an abi.Fault, and what only the harness needs to know of it.
type injection struct {
	kind abi.FaultKind
	fault.Traits
	window    bool // it comes after a rare operation or aimed code, if there is any before it ends
	from, to  set
	at, until time.Duration
	arg       uint64
	lasts     time.Duration // as its step says
}

// holdsDown reports whether the machine is down until the injection ends.
func (f *injection) holdsDown() bool { return f.Has(fault.Crashes) && !f.window }

// crashesLater reports whether the process may outlive the injection's time, by arg.
func (f *injection) crashesLater() bool {
	return f.Has(fault.Graceful) || f.Has(fault.Crashes) && f.window
}

// The ends of faults that have no duration.
const (
	open    = 1 << 61 // until it is healed
	forever = 1 << 62 // until the checks of WithoutOne have been made
)

// A plan is the faults that have been injected so far.
type plan struct {
	names  roster
	faults []injection
}

// faults returns those of a step that acts at some time, on some machines.
func (s *step) faults(at time.Duration, from, to set) []injection {
	m := s.move()
	f := injection{kind: m.Kind, Traits: m.Traits, from: from, to: to, at: at, until: s.end(at), arg: uint64(s.amount), lasts: s.lasts}
	switch {
	case s.cue == rareWindow || s.cue == aimedWindow:
		if f.kind, f.window, f.until = m.InWindow, true, later(at, s.closes); m.Has(fault.Crashes) {
			f.arg = uint64(s.delay)
		}
		if s.cue == aimedWindow {
			f.to = set(s.seed | 1)
		}
	case m.Kind == 0:
		return nil
	case m.Has(fault.Crashes):
		return s.crashes(f)
	case m.Lasts == "":
		f.until, f.lasts = at, 0
	case m.Has(fault.Symmetric):
		back := f
		back.from, back.to = to, from
		return []injection{f, back}
	}
	return []injection{f}
}

// crashes returns a fault for each machine of f, so that each can be started alone.
func (s *step) crashes(f injection) (each []injection) {
	if f.Has(fault.Seeded) {
		f.arg = s.seed
	}
	for _, m := range f.from.numbers() {
		f.from = only(m)
		each = append(each, f)
	}
	return each
}

// end returns when the action of a step is over.
func (s *step) end(at time.Duration) time.Duration {
	switch s.lasts {
	case scenario.Open:
		return open
	case scenario.Ever:
		return forever
	}
	return at + s.lasts
}

// back returns when a machine that has ended at some time may start again: when what has
// ended it is over. Faults without a duration are left to [plan.held].
func (p *plan) back(machine int, at time.Duration) time.Duration {
	back := at
	for _, f := range p.on(machine, at, at) {
		until := f.until
		if f.crashesLater() && f.lasts >= 0 {
			until = at + f.lasts // from the end of the process on
		}
		if endsWithProcess := f.Has(fault.OnProcess) && !f.Has(fault.Crashes); !endsWithProcess && until < open {
			back = later(back, until)
		}
	}
	return back
}

// held returns until when the crashes that have begun keep a machine down.
func (p *plan) held(machine int, now time.Duration) (until time.Duration) {
	for _, f := range p.faults {
		if f.from.has(machine) && f.at <= now && f.holdsDown() {
			until = later(until, f.until)
		}
	}
	return until
}

// had reports whether a fault with some traits kept a machine from working between two instants.
func (p *plan) had(machine int, since, until time.Duration, traits fault.Traits) bool {
	for _, f := range p.on(machine, since, until) {
		if f.Has(traits) {
			return true
		}
	}
	return false
}

// on returns the faults that keep a machine from working between two instants.
func (p *plan) on(machine int, since, until time.Duration) (list []injection) {
	for _, f := range p.faults {
		if f.from.has(machine) && f.at <= until && since < f.until+f.delay() && f.Has(fault.Stops) {
			list = append(list, f)
		}
	}
	return list
}

// delay is how long after the fault a machine may die of it.
func (f *injection) delay() time.Duration {
	if f.crashesLater() {
		return time.Duration(f.arg)
	}
	return 0
}

func later(a, b time.Duration) time.Duration {
	if a > b {
		return a
	}
	return b
}
