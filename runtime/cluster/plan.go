package cluster

import (
	"fmt"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A fault is an abi.Fault, and what only the harness needs to know of it.
type fault struct {
	kind      abi.FaultKind
	from, to  set
	at, until time.Duration
	arg       uint64
	lasts     time.Duration // as its step says
}

// The ends of faults that have no duration.
const (
	open    = 1 << 61 // until it is healed
	forever = 1 << 62 // until the checks of WithoutOne have been made
)

// A plan is the faults that have been injected so far.
type plan struct {
	names  roster
	faults []fault
}

// faultKinds has the fault of each verb that is one.
var faultKinds = map[scenario.Verb]abi.FaultKind{
	scenario.Kill: abi.Kill, scenario.Wipe: abi.Kill, scenario.Corrupt: abi.Kill, scenario.PowerCut: abi.PowerCut,
	scenario.Stop: abi.Terminate, scenario.Upgrade: abi.Terminate, scenario.Pause: abi.Pause, scenario.Skew: abi.ClockSkew,
	scenario.Partition: abi.Cut, scenario.Block: abi.Cut, scenario.Drop: abi.Lossy, scenario.Slow: abi.Slow, scenario.Reset: abi.Disconnect,
	scenario.FailDisk: abi.DiskError, scenario.FillDisk: abi.DiskFull, scenario.SlowDisk: abi.DiskSlow,
}

// windowKinds has the fault of each verb that can be in a window.
var windowKinds = map[scenario.Verb]abi.FaultKind{scenario.Kill: abi.RareKill, scenario.PowerCut: abi.RarePower, scenario.Delay: abi.Late}

// faults returns those of a step that acts at some time, on some machines.
func (s *step) faults(at time.Duration, from, to set) []fault {
	f := fault{kind: faultKinds[s.verb], from: from, to: to, at: at, until: s.end(at), arg: uint64(s.amount), lasts: s.lasts}
	switch {
	case s.cue == rareWindow || s.cue == aimedWindow:
		if f.kind, f.until = windowKinds[s.verb], later(at, s.closes); s.verb != scenario.Delay {
			f.arg = uint64(s.delay)
		}
		if s.cue == aimedWindow {
			f.to = set(s.seed | 1)
		}
	case f.kind == 0:
		return nil
	case traits[f.kind].crashes:
		return s.crashes(f)
	case f.kind == abi.Disconnect:
		f.until, f.lasts = at, 0
	case s.verb == scenario.Partition:
		back := f
		back.from, back.to = to, from
		return []fault{f, back}
	}
	return []fault{f}
}

// crashes returns a fault for each machine of f, so that each can be started alone.
func (s *step) crashes(f fault) (each []fault) {
	if f.kind == abi.PowerCut {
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

// A faultTraits says what a kind of fault means for the harness.
type faultTraits struct {
	text    string // for a reader; see describe
	stops   bool   // the machine does no work meanwhile
	crashes bool   // it ends the process, and the machine stays down until the fault ends
	window  bool   // it comes after a rare operation or aimed code, if there is any before the fault ends
}

var traits = map[abi.FaultKind]faultTraits{
	abi.Cut:        {text: "cut %[1]s -> %[2]s"},
	abi.Slow:       {text: "packets from %[1]s take %[3]s longer"},
	abi.Lossy:      {text: "%[4]d of 256 packets from %[1]s are lost"},
	abi.Disconnect: {text: "break connections of %[1]s with %[2]s"},
	abi.Kill:       {text: "kill %[1]s", stops: true, crashes: true},
	abi.PowerCut:   {text: "cut the power of %[1]s", stops: true, crashes: true},
	abi.Terminate:  {text: "stop %[1]s within %[3]s", stops: true, crashes: true},
	abi.Pause:      {text: "pause %[1]s", stops: true},
	abi.ClockSkew:  {text: "clock of %[1]s is off by %[3]s"},
	abi.DiskError:  {text: "disk of %[1]s fails", stops: true},
	abi.DiskFull:   {text: "disk of %[1]s is full", stops: true},
	abi.DiskSlow:   {text: "disk of %[1]s takes %[3]s longer"},
	abi.RareKill:   {text: "kill %[1]s, %[5]s", stops: true, window: true},
	abi.RarePower:  {text: "cut the power of %[1]s, %[5]s", stops: true, window: true},
	abi.Late:       {text: "goroutines of %[1]s resume %[5]s", window: true},
}

// back returns when a machine that has ended at some time may start again: when what has
// ended it is over. Faults without a duration are left to [plan.held].
func (p *plan) back(machine int, at time.Duration) time.Duration {
	back := at
	for _, f := range p.on(machine, at, at) {
		until := f.until
		if (traits[f.kind].window || f.kind == abi.Terminate) && f.lasts >= 0 {
			until = at + f.lasts // from the end of the process on
		}
		if f.kind != abi.Pause && until < open {
			back = later(back, until)
		}
	}
	return back
}

// held returns until when the crashes that have begun keep a machine down.
func (p *plan) held(machine int, now time.Duration) (until time.Duration) {
	for _, f := range p.faults {
		if f.from.has(machine) && f.at <= now && traits[f.kind].crashes {
			until = later(until, f.until)
		}
	}
	return until
}

// had reports whether a machine had a fault of some kind between two instants.
func (p *plan) had(machine int, since, until time.Duration, kinds ...abi.FaultKind) bool {
	for _, f := range p.on(machine, since, until) {
		for _, kind := range kinds {
			if f.kind == kind {
				return true
			}
		}
	}
	return false
}

// on returns the faults that keep a machine from working between two instants.
func (p *plan) on(machine int, since, until time.Duration) (list []fault) {
	for _, f := range p.faults {
		if f.from.has(machine) && f.at <= until && since < f.until+f.delay() && traits[f.kind].stops {
			list = append(list, f)
		}
	}
	return list
}

// delay is how long after the fault a machine may die of it.
func (f *fault) delay() time.Duration {
	if f.kind == abi.RareKill || f.kind == abi.RarePower || f.kind == abi.Terminate {
		return time.Duration(f.arg)
	}
	return 0
}

// describe returns the fault for a reader.
func (p *plan) describe(f fault) string {
	t, to, lasts := traits[f.kind], "", f.lasts
	if !t.window {
		to = p.names.list(f.to)
	} else if lasts < 0 || f.kind == abi.Late {
		lasts = f.until - f.at
	}
	what := fmt.Sprintf(t.text, p.names.list(f.from), to, short(time.Duration(f.arg)), f.arg, f.soon())
	switch {
	case f.until == forever:
		what += ", until all else is over"
	case lasts > 0:
		what += ", for " + short(lasts)
	}
	return what
}

// soon says how long after what a fault with a window happens.
func (f *fault) soon() string {
	after := " after a rare operation"
	if f.to != 0 {
		after = " after code that the search is aimed at"
	}
	if f.arg == 0 {
		return "right" + after
	}
	return short(time.Duration(f.arg)) + after
}

func short(d time.Duration) string { return d.Round(100 * time.Microsecond).String() }
