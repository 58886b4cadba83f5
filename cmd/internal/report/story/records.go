package story

import (
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Of returns the story of a run: that of its records if it has any, as clusters and nodes do, or else that of its
// timeline.
func Of(records []wire.Record, timeline []string) *Story {
	r := read(records, timeline, false)
	if len(r.believes) > 0 { // the harness says the same in its own words
		printed := false
		r.Rows = slices.DeleteFunc(r.Rows, func(row Row) bool {
			printed = row.Kind == Log && row.Machine != noMachine || printed && row.continues
			return printed
		})
	}
	r.dropBeginnings()
	r.markLies()
	return r.Story
}

// AllOf is like [Of] for bytes or nodes, but has a row for each line, and each belief in full.
func AllOf(records []wire.Record, timeline []string) *Story {
	return read(records, timeline, true).Story
}

// A reader makes rows of records, and of lines (read.go).
type reader struct {
	*Story
	event    int
	part     int  // of the next rows
	all      bool // nothing is left out
	typed    bool // the run has records, so no line of text is an event
	skips    bool // the latest row is left out, and so are its further lines
	ofNodes  bool
	now      time.Duration  // of the latest record of nodes
	believes map[int]string // what each machine believes
}

func read(records []wire.Record, timeline []string, all bool) *reader {
	r := &reader{Story: &Story{events: map[int]event{}}, event: -1, all: all, typed: len(records) > 0, believes: map[int]string{}}
	if !r.typed {
		for _, line := range timeline {
			records = append(records, wire.Record{Kind: wire.LoggedLine, Text: line})
		}
	}
	for _, rec := range records {
		r.Machines = append(r.Machines, r.machinesOf(rec)...)
		r.ofNodes = r.ofNodes || rec.Kind == wire.NodeAction
	}
	r.Machines = inLanes(r.Machines)
	for _, rec := range withoutStacks(withoutAgreeing(records)) {
		r.record(rec)
	}
	return r
}

// machinesOf returns the names of the machines whose lanes a record needs.
func (r *reader) machinesOf(rec wire.Record) []string {
	if rec.Kind == wire.LoggedLine && !r.typed {
		return machinesIn(wire.Lines(rec.Text)[0])
	}
	if _, drawn := rowKinds[rec.Kind]; drawn || rec.IsStage() {
		return []string{rec.Machine, rec.To, subject(rec)}
	}
	return nil
}

// withoutStacks returns the records without the goroutines that the Go runtime prints after a
// panic. They would crowd out what led to it, and the text of the failure has the one that matters.
func withoutStacks(records []wire.Record) (kept []wire.Record) {
	inStacks := false
	for _, rec := range records {
		if rec.Kind != wire.Unlabeled {
			inStacks = false
		} else if inStacks = inStacks || strings.HasPrefix(rec.Text, "goroutine "); inStacks || rec.Text == "" {
			continue
		}
		kept = append(kept, rec)
	}
	return kept
}

// rowKinds has the kinds of record that are drawn.
var rowKinds = map[wire.RecordKind]Kind{
	wire.Printed: Log, wire.Said: Log, wire.Lifecycle: Log, wire.Packet: Message, wire.Disk: Act,
	wire.Injected: Note, wire.Unlabeled: Note, wire.Remark: Note, wire.Violation: Violated,

	wire.MessageArrived: Message, wire.MessageLost: Lost, wire.NodeAction: Act, wire.TriggerReached: Act, wire.FaultExpired: Note, wire.MessageDisturbed: Note,
	wire.MessageFalsified: Act,
	wire.NodeState:        Belief, wire.StepCue: Begin, wire.StepAction: Begin, wire.RecoveryPhase: Begin,
}

// record adds the rows of a record.
func (r *reader) record(rec wire.Record) {
	lines := wire.Lines(rec.Text)
	kind, drawn := rowKinds[rec.Kind]
	if r.ofNodes {
		r.now = rec.At
	}
	switch {
	case r.ofNodes && rec.Name == wire.RemarkWaiters && !r.all: // reports list these
		return
	case rec.IsStage():
		r.addRecord(Act, rec, lines[0])
		r.markStage()
	case rec.Kind == wire.LoggedLine && r.typed:
		r.add(Log, noMachine, r.asLog(strings.TrimSpace(lines[0])))
	case rec.Kind == wire.Printed && rec.Machine != clients:
		r.addRecord(kind, rec, r.asLog(lines[0]))
	case rec.Kind == wire.LoggedLine, rec.Kind == wire.Annotation && r.all:
		r.line(lines[0])
	case !drawn:
		return
	case kind == Begin:
		r.beginPart(rec)
	case kind == Belief:
		r.belief(r.number(rec.Machine), lines[0])
	case rec.Kind == wire.NodeAction && rec.Name == wire.FaultyNode:
		r.faulty = append(r.faulty, rec.Machine+" "+rec.Text)
	case rec.Kind == wire.MessageFalsified:
		r.add(kind, r.number(rec.Machine), "for "+rec.To+", has "+rec.Name+" "+lines[0]).lie = 1 + rec.Step
	case rec.Kind == wire.MessageDisturbed:
		r.add(Note, noMachine, strings.TrimSpace(wire.Lines(rec.String())[0]))
	default:
		r.addRecord(kind, rec, lines[0])
	}
	// The text of a cluster's failure may go on too, but is printed in full elsewhere.
	hasFurtherRows := !drawn || kind == Violated && rec.Machine == ""
	if hasFurtherRows {
		for _, line := range lines[1:] {
			r.line(line)
		}
	}
}

// asLog marks the user's text, which could say what a machine does, as in "crashes". The rows of [AllOf] need no mark,
// because they are shown with their kinds.
func (r *reader) asLog(text string) string {
	if r.all {
		return text
	}
	return wire.LogMark + text
}

// addRecord adds the first row of a record, which has the given text.
func (r *reader) addRecord(kind Kind, rec wire.Record, text string) {
	if rec.Kind == wire.Injected {
		r.event = rec.Step
	}
	machine := noMachine
	if kind != Note && (kind != Violated || rec.Machine != clients) {
		machine = r.number(subject(rec))
	}
	row := r.add(kind, machine, text)
	row.vital = rec.Kind == wire.Disk
	row.triggers = rec.Kind == wire.TriggerReached
	row.id = rec.ID
	row.after = rec.After
	if rec.Rival != 0 {
		r.markHistories(rec.Rival, rec.After)
	}
	if kind == Message || kind == Lost {
		row.To = r.number(rec.To)
		row.hash = rec.Hash
	}
}

// subject returns the machine in whose lane a record is: the harness writes some about others.
func subject(rec wire.Record) string {
	if rec.Name != "" && (rec.Kind == wire.Lifecycle || rec.Kind == wire.Said) {
		return rec.Name
	}
	return rec.Machine
}
