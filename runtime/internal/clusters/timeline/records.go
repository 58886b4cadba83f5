//go:build go1.27

package timeline

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/internal/common/waits"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// All machines write to one file. The simulator puts an abi.Record before what a program
// prints, and the harness adds records of its own. Only the last words of the Go runtime,
// when a program panics, come without one.

// A transcript is that file, read.
type transcript struct {
	names    spec.Roster
	scenario *scenario.Scenario
	Records  []wire.Record
	missed   *abi.Record       // of the step that has waited in vain
	idle     map[int]wire.Idle // by step
	injected map[int]bool      // the windows and corruptions that have had an effect, by step
	open     [1 + spec.MaxMachines]line
	at       time.Duration // of the latest record
	gaps     bool          // some machine's records are missing, so that at may be long ago
	census   census
	trail    []wire.Point
}

// A line is the unfinished one of a machine.
type line struct {
	record int // 1 + its index, or 0
	text   strings.Builder
}

// recordKinds has the records that need no more than a new name.
var recordKinds = map[uint8]wire.RecordKind{
	abi.RecordAnnotation: wire.Annotation, abi.RecordSaid: wire.Said, abi.RecordInjected: wire.Injected,
	abi.RecordLifecycle: wire.Lifecycle, abi.RecordViolation: wire.Violation,
	abi.RecordVisited: wire.Visited, abi.RecordChanged: wire.Changed, abi.RecordCapped: wire.Capped,
	abi.RecordCalled: wire.Called, abi.RecordActed: wire.Acted, abi.RecordStruck: wire.Struck,
}

// Read reads the output of a run of a scenario. The records are in the order of the file.
func Read(output []byte, names spec.Roster, s *scenario.Scenario) *transcript {
	t := &transcript{names: names, scenario: s, idle: map[int]wire.Idle{}, injected: map[int]bool{}, census: newCensus()}
	Frames(output, t.unlabeled, t.frame)
	return t
}

// Frames calls one function for each record in output, and the other for the text between them
// and for reports of crashes.
func Frames(output []byte, between func(string), each func(r *abi.Record, name, text string)) {
	for len(output) > 0 {
		at := bytes.Index(output, []byte(abi.RecordMark))
		if at < 0 {
			at = len(output)
		}
		if at > 0 {
			between(string(output[:at]))
		}
		var r abi.Record
		output = output[at:]
		output = output[copy(control.BytesOf(&r), output):]
		n := int(r.NameSize) + int(r.TextSize)
		if r.Kind == 0 || n > len(output) { // the end, or a process was killed while it wrote
			return
		}
		if name, text := string(output[:r.NameSize]), string(output[r.NameSize:n]); r.Kind == abi.RecordCrash {
			between(text)
		} else {
			each(&r, name, text)
		}
		output = output[n:]
	}
}

func (t *transcript) unlabeled(text string) {
	for line := range strings.SplitSeq(strings.TrimSuffix(text, "\n"), "\n") {
		t.Records = append(t.Records, wire.Record{At: t.at, Kind: wire.Unlabeled, Text: line})
	}
}

func (t *transcript) frame(f *abi.Record, name, text string) {
	t.at = time.Duration(f.At)
	for i := len(t.Records) - 1; t.gaps && i >= 0 && t.Records[i].Kind == wire.Unlabeled && f.Kind != abi.RecordPrinted; i-- {
		t.Records[i].At = t.at
	}
	r := wire.Record{At: t.at, Kind: recordKinds[f.Kind], Machine: t.names[f.Machine], Step: int(f.Step), Name: name, Text: text}
	if censusKinds[f.Kind] != "" {
		t.censusFrame(f, r)
		return
	}
	switch f.Kind {
	case abi.RecordLifecycle:
		t.noteLifecycle(f, text)
	case abi.RecordPrinted:
		t.printed(&t.open[f.Machine], r)
		return
	case control.RecordInvoked, control.RecordCompleted, control.RecordTaken, control.RecordUntracked, control.RecordExamined,
		abi.RecordPanic, abi.RecordMain:
		return
	case abi.RecordSaid:
		if name == "" {
			r.Bare, r.Text = text, "known: "+text
		}
	case control.RecordPoint:
		t.point(f, name, text)
		return
	case control.RecordWaiters:
		t.waiters(r)
		return
	case abi.RecordOverflow:
		t.gaps, t.open[f.Machine] = true, line{}
		r.Kind, r.Text = wire.Remark, fmt.Sprintf("(%s has printed too much: of the rest only the end is kept)", r.Machine)
	case abi.RecordInjected:
		r.Text = actionText(t.scenario.Steps[r.Step], text)
	case abi.RecordTriggered:
		trigger := *t.scenario.Steps[r.Step].When
		trigger.On = scenario.Machines(text)
		r.Kind, r.Text = wire.Injected, "when "+trigger.String()
		if f.Count > 0 {
			r.Name = probe.Sites()[f.Count-1].Pos
			r.Text += " (" + r.Name + ")"
		}
	case abi.RecordMissed, abi.RecordVacant:
		t.missed = f
		r.Kind, r.Text = wire.Injected, t.MissedStep(new(control.ValueLog)).Text
	case abi.RecordVisited, abi.RecordCapped:
		if call := monitor.CallOf(name); call != "" {
			if r.Name, r.Stack = call, t.census.hashes[f.Count]; f.Kind == abi.RecordVisited {
				r.Kind = wire.Called
			}
		}
	case abi.RecordStruck:
		t.injected[r.Step] = true
	case abi.RecordIdle:
		why := control.Idleness(f.Count)
		r.Kind, r.Name, r.Text = wire.Injected, "", noEffect+idleText(&t.scenario.Steps[r.Step], why, name, text)
		t.idle[r.Step] = wire.Idle{Why: r.Text, Repair: why == control.NoFault || why == control.NotDown}
	}
	t.Records = append(t.Records, r)
}

// waiters adds a remark for each line of a control.RecordWaiters.
func (t *transcript) waiters(r wire.Record) {
	positions := strings.Split(r.Name, "\n")
	for i, line := range strings.Split(r.Text, "\n") {
		if line != "" {
			pos, locked := strings.CutPrefix(positions[i], waits.LockMark)
			t.Records = append(t.Records, wire.Record{At: r.At, Kind: wire.Remark, Name: wire.RemarkWaiters, Pos: pos, Locked: locked, Bare: line, Text: "(" + line + ")"})
		}
	}
}

// actionText returns what a step has done as a scenario says it, with its machines by name.
func actionText(s scenario.Step, machines string) string {
	if s.When.Window() {
		return s.String()
	}
	if fault.Actions[s.Verb].Has(fault.OnGoroutine) { // only "it" names a goroutine
		return s.Action.String()
	}
	targets := []*scenario.Target{&s.Target, &s.Other}
	for i, list := range strings.SplitN(machines, control.LinkMark, len(targets)) {
		if list != "" {
			*targets[i] = scenario.Machines(strings.Fields(list)...)
		}
	}
	return s.Action.String()
}

// printed makes lines of what a machine has written.
func (t *transcript) printed(open *line, r wire.Record) {
	r.Kind = wire.Printed
	for part := range strings.Lines(r.Text) {
		if open.record == 0 {
			t.Records = append(t.Records, r)
			open.record = len(t.Records)
		}
		open.text.WriteString(strings.TrimSuffix(part, "\n"))
		t.Records[open.record-1].Text = open.text.String()
		if strings.HasSuffix(part, "\n") {
			*open = line{}
		}
	}
}

// MissedStep says what a step has waited for in vain, or returns nil if none has.
func (t *transcript) MissedStep(values *control.ValueLog) *wire.Mistake {
	r := t.missed
	if r == nil {
		return nil
	}
	step, waited := &t.scenario.Steps[r.Step], compiled.TimeoutOf(t.scenario)
	if r.Kind == abi.RecordVacant {
		holder := step.Target
		if holder.Kind != scenario.Holder {
			holder = step.Other
		}
		return refusal.Mistake(t.scenario, holder.Pos.Errorf("no machine had %v within %v%s", holder.State, waited, values.Instead(holder.State)))
	}
	if r.Count > 0 {
		return refusal.Mistake(t.scenario, step.When.Pos.Errorf("the trigger %q came only %d of %d times within %v", step.When, r.Count, step.When.Nth, waited))
	}
	return refusal.Mistake(t.scenario, step.When.Pos.Errorf("the trigger %q never came within %v%s%s", step.When, waited, values.Instead(step.When.State), values.Instead(step.When.On.State)))
}

// InOrder sorts records by time. Those of one instant keep their order.
func InOrder(records []wire.Record) []wire.Record {
	slices.SortStableFunc(records, ordered.By(func(a wire.Record) time.Duration { return a.At }))
	return records
}

// eachRecord is [Frames] without the text between the records.
func eachRecord(output []byte, each func(r *abi.Record, name, text string)) {
	Frames(output, func(string) {}, each)
}
