//go:build go1.27

package compiled

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// An Injection is an abi.Fault, and what only the harness needs to know of it.
type Injection struct {
	Kind abi.FaultKind
	fault.Traits
	Window    bool // it comes after a rare operation or aimed code, if there is any before it ends
	From, To  spec.Set
	At, Until time.Duration
	Arg       uint64
	Lasts     time.Duration // as its step says
}

// HoldsDown reports whether the machine is down until the injection ends.
func (f *Injection) HoldsDown() bool { return f.Has(fault.Crashes) && !f.Window }

// CrashesLater reports whether the process may outlive the injection's time, by arg.
func (f *Injection) CrashesLater() bool {
	return f.Has(fault.Graceful) || f.Has(fault.Crashes) && f.Window
}

// The ends of faults that have no duration.
const (
	Open    = 1 << 61 // until it is healed
	Forever = 1 << 62 // until the checks of WithoutOne have been made
)

// Faults returns those of a step that acts at some time, on some machines.
func (s *Step) Faults(at time.Duration, from, to spec.Set) []Injection {
	m := s.Action()
	f := Injection{Kind: m.Kind, Traits: m.Traits, From: from, To: to, At: at, Until: s.End(at), Arg: uint64(s.Amount), Lasts: s.Lasts}
	switch {
	case s.Cue == RareWindow || s.Cue == AimedWindow:
		f.Kind, f.Window, f.Until = m.InWindow, true, max(s.Closes, at)
		if m.Has(fault.Crashes) {
			f.Arg = uint64(s.Delay)
		}
		if s.Cue == AimedWindow {
			f.To = spec.Set(s.Seed | 1)
		}
	case m.Kind == 0:
		return nil
	case m.Has(fault.Crashes):
		return s.crashes(f)
	case m.Kind == abi.Jitter:
		f.Arg = uint64(abi.NewLateness(uint16(s.Seed), s.Amount))
	case m.Kind == abi.Slow && s.Packet != 0:
		f.Kind = abi.SlowPacket
		f.Arg = uint64(abi.NewLateness(s.Packet, s.Amount))
	case m.Lasts == "":
		f.Until, f.Lasts = at, 0
	case m.Has(fault.Symmetric):
		back := f
		back.From, back.To = to, from
		return []Injection{f, back}
	}
	return []Injection{f}
}

// crashes returns a fault for each machine of f, so that each can be started alone.
func (s *Step) crashes(f Injection) (each []Injection) {
	if loss, _ := abi.LossOf(f.Arg, ""); f.Has(fault.Seeded) && loss == abi.LoseBySeed {
		f.Arg = s.Seed
	}
	for _, m := range f.From.Numbers() {
		f.From = spec.Only(m)
		each = append(each, f)
	}
	return each
}

// End returns when the action of a step is over.
func (s *Step) End(at time.Duration) time.Duration {
	switch s.Lasts {
	case scenario.Open:
		return Open
	case scenario.Ever:
		return Forever
	}
	return at + s.Lasts
}

// Delay is how long after the fault a machine may die of it.
func (f *Injection) Delay() time.Duration {
	if f.CrashesLater() {
		return time.Duration(f.Arg)
	}
	return 0
}

// Over returns when the fault has had its last effect. What it has delayed comes later than its end.
func (f *Injection) Over() time.Duration {
	switch f.Kind {
	case abi.Slow, abi.DiskSlow, abi.Late:
		return f.Until + time.Duration(f.Arg)
	case abi.Jitter, abi.SlowPacket:
		return f.Until + time.Duration(abi.Lateness(f.Arg).Longest())
	}
	return f.Until + f.Delay()
}

// Touches reports whether the fault is on one of some machines, or on a link between two of them.
func (f *Injection) Touches(machines spec.Set) bool {
	from, to := f.From&machines, f.To&machines
	if f.To == 0 || f.Window {
		return from != 0
	}
	ends := from | to
	return from != 0 && to != 0 && ends&(ends-1) != 0
}
