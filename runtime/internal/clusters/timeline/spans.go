//go:build go1.27

package timeline

import (
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Run is what is known of one that has ended.
type Run struct {
	Output   []byte
	Names    spec.Roster
	Scenario *scenario.Scenario
	Injected []abi.Fault // with the ends that they have had
	End      time.Duration
}

// spanKinds has the faults that are in force for as long as the plan says. A crash lasts until
// the machine starts, which only the records tell.
var spanKinds = map[abi.FaultKind]wire.SpanKind{
	abi.Partition: wire.SpanPartitioned, abi.Slow: wire.SpanNetwork, abi.Lossy: wire.SpanNetwork, abi.Disconnect: wire.SpanNetwork,
	abi.Jitter: wire.SpanNetwork, abi.SlowPacket: wire.SpanNetwork,
	abi.Pause: wire.SpanPaused, abi.ClockSkew: wire.SpanClock,
	abi.DiskError: wire.SpanDisk, abi.DiskFull: wire.SpanDisk, abi.DiskSlow: wire.SpanDisk,
}

// Faults returns the spans of the faults and of the recovery, in order of time.
func (r *Run) Faults() []wire.Span {
	spans := r.recorded()
	downs := slices.Clip(spans)
	for _, f := range r.Injected {
		kind := spanKinds[f.Kind]
		if kind == "" {
			continue
		}
		action := r.actionOf(f)
		for _, m := range spec.Set(f.From).Numbers() {
			s := wire.Span{Kind: kind, At: time.Duration(f.At), Until: time.Duration(f.Until), Machine: r.Names[m], Name: action.Verb.String()}
			if action.Target = scenario.Machines(s.Machine); action.Other.Kind != scenario.None {
				action.Other = scenario.Machines(r.Names.Of(spec.Set(f.To) &^ spec.Only(m))...)
				if len(action.Other.Names) == 0 {
					continue
				}
			}
			if s.Text = action.String(); !fault.Actions[action.Verb].Has(fault.OnProcess) || endWithProcess(&s, downs) {
				spans = append(spans, s)
			}
		}
	}
	return r.bounded(spans)
}

// actionOf returns the action that has injected a fault, without a duration. That of the harness
// has no step, and is the first action of its kind.
func (r *Run) actionOf(f abi.Fault) (a scenario.Action) {
	if f.Step >= 0 {
		a = r.Scenario.Steps[f.Step].Action
	} else {
		for fault.Actions[a.Verb].Kind != f.Kind {
			a.Verb++
		}
		if f.To != 0 {
			a.Other.Kind = scenario.Named
		}
	}
	a.For = scenario.Open
	return a
}

// endWithProcess shortens a fault of a process to the life of that, and reports whether there was one.
func endWithProcess(s *wire.Span, downs []wire.Span) bool {
	for _, down := range downs {
		switch {
		case down.Kind != wire.SpanDown || down.Machine != s.Machine || down.Until <= s.At:
		case down.At <= s.At:
			return false
		case down.At < s.Until:
			s.Until = down.At
		}
	}
	return true
}

// recorded returns the spans that records begin and end: the times that machines are down, delays
// of goroutines, and the recovery.
func (r *Run) recorded() (spans []wire.Span) {
	down := map[string]int{} // the index of a machine's span
	began := map[string]time.Duration{}
	for _, s := range r.Scenario.Steps {
		for _, name := range s.Target.Names {
			if _, known := down[name]; !known && fault.Actions[s.Verb].Has(fault.AtStart) {
				down[name] = len(spans)
				spans = append(spans, wire.Span{Kind: wire.SpanDown, Until: r.End, Machine: name, Name: s.Verb.String(), Text: name + " has not joined"})
			}
		}
	}
	eachRecord(r.Output, func(f *abi.Record, name, text string) {
		at, lifecycle := time.Duration(f.At), f.Kind == abi.RecordLifecycle
		switch {
		case lifecycle && f.Count == control.MachineDown:
			down[name] = len(spans)
			spans = append(spans, wire.Span{Kind: wire.SpanDown, At: at, Until: r.End, Machine: name, Name: r.crash(name, began[name], at), Text: text})
		case lifecycle && f.Count == control.MachineUp:
			if i, known := down[name]; known {
				spans[i].Until = at
			}
			began[name] = at
		case lifecycle && text == control.FaultsOver:
			spans = append(spans, wire.Span{Kind: wire.SpanRecovery, At: at, Until: r.End, Text: text})
		case f.Kind == abi.RecordInjected && !r.Scenario.Steps[f.Step].When.Window():
			spans = append(spans, r.delay(f, strings.SplitN(text, control.LinkMark, 2)[0])...)
		case f.Kind == abi.RecordStruck:
			spans = append(spans, r.delay(f, r.Names[f.Machine])...)
		}
	})
	return spans
}

// delay returns the span of a step that has acted on a machine, if it delays a goroutine.
func (r *Run) delay(f *abi.Record, machine string) []wire.Span {
	s, at := &r.Scenario.Steps[f.Step], time.Duration(f.At)
	if !fault.Actions[s.Verb].Has(fault.OnGoroutine) || machine == "" {
		return nil
	}
	return []wire.Span{{Kind: wire.SpanPaused, At: at, Until: at + s.By, Machine: machine, Name: s.Verb.String(), Text: s.Action.String()}}
}

// crash returns the verb of the action that has ended a process, or "exit" if none has.
func (r *Run) crash(machine string, began, ended time.Duration) string {
	verb := "exit"
	for _, f := range r.Injected {
		since := time.Duration(f.At)
		switch f.Kind {
		case abi.Kill, abi.PowerCut, abi.Terminate:
		case abi.RareKill, abi.RarePower:
			if since = time.Duration(f.Until); since >= r.Scenario.Steps[f.Step].When.Until {
				continue // a window closes at its injection
			}
		default:
			continue
		}
		if spec.Set(f.From).Has(r.Names.Number(machine)) && began <= since && since <= ended {
			verb = r.actionOf(f).Verb.String()
		}
	}
	return verb
}

// Operations returns the spans of those that the harness has recorded, in order of their beginnings.
func (r *Run) Operations() []wire.Span {
	var spans []wire.Span
	running, line := map[int32]int{}, ""
	eachRecord(r.Output, func(f *abi.Record, name, text string) {
		switch i, runs := running[f.Step]; {
		case f.Kind == control.RecordInvoked:
			running[f.Step] = len(spans)
			kind, _, _ := strings.Cut(text, " ")
			spans = append(spans, wire.Span{Kind: wire.SpanOperation, At: time.Duration(f.At), Until: r.End, Machine: name, Name: kind,
				Text: text + " at " + name + ": running", Result: wire.Indeterminate})
		case f.Kind == control.RecordCompleted && runs:
			delete(running, f.Step)
			spans[i].Until, spans[i].Result, spans[i].Text = time.Duration(f.At), wire.Result(text), line
		case f.Machine == 0 && (f.Kind == abi.RecordPrinted || f.Kind == abi.RecordLifecycle):
			line = strings.TrimSuffix(text, "\n")
		}
	})
	return slices.DeleteFunc(spans, func(s wire.Span) bool { return s.Result == "" })
}

// States returns the spans of the values that machines have recorded, in order of time.
func (r *Run) States() []wire.Span {
	var spans []wire.Span
	held := make([]map[string]int, len(r.Names)) // the indexes of those that last
	eachRecord(r.Output, func(f *abi.Record, name, text string) {
		at, m := time.Duration(f.At), int(f.Machine)
		switch {
		case f.Kind == abi.RecordLifecycle && f.Count == control.MachineDown:
			m = r.Names.Number(name)
			for _, i := range held[m] {
				spans[i].Until = at
			}
			held[m] = nil
		case f.Kind == control.RecordTaken, f.Kind == control.RecordUntracked:
			if i, lasts := held[m][name]; lasts {
				spans[i].Until = at
				delete(held[m], name)
			}
			if held[m] == nil {
				held[m] = map[string]int{}
			}
			if f.Kind == control.RecordTaken {
				held[m][name] = len(spans)
				spans = append(spans, wire.Span{Kind: wire.SpanState, At: at, Until: r.End, Machine: r.Names[m], Name: name, Text: text})
			}
		}
	})
	return r.bounded(spans)
}

// bounded sorts spans, and leaves of each what lies within the run.
func (r *Run) bounded(spans []wire.Span) (kept []wire.Span) {
	for _, s := range spans {
		s.Until = min(s.Until, r.End)
		if s.At <= s.Until {
			kept = append(kept, s)
		}
	}
	slices.SortStableFunc(kept, ordered.By(func(a wire.Span) time.Duration { return a.At }))
	return kept
}
