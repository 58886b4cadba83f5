package story

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// Of returns the story of a run: that of its records if it has any, as a simulated cluster
// does, or else that of its timeline.
func Of(records []wire.Record, timeline []string) *Story {
	if len(records) == 0 {
		return Read(timeline)
	}
	var names []string
	for _, rec := range records {
		if _, drawn := rowKinds[rec.Kind]; drawn {
			names = append(names, rec.Machine, rec.To, subject(rec))
		}
	}
	r := &reader{Story: &Story{Machines: inLanes(names)}, event: -1}
	for _, rec := range withoutStacks(records) {
		r.record(rec)
	}
	return r.Story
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
}

func (r *reader) record(rec wire.Record) {
	kind, drawn := rowKinds[rec.Kind]
	if !drawn {
		return
	}
	if rec.Kind == wire.Injected {
		r.event = rec.Step
	}
	machine := -1
	if kind != Note && (kind != Violated || rec.Machine != clients) {
		machine = r.number(subject(rec))
	}
	line, _, _ := strings.Cut(rec.Text, "\n") // a failure may go on, and is printed in full elsewhere
	row := r.add(kind, machine, line)
	if row.vital = rec.Kind == wire.Disk; kind == Message {
		row.To, row.hash = r.number(rec.To), rec.Hash
	}
}

// subject returns the machine in whose lane a record is: the harness writes some about others.
func subject(rec wire.Record) string {
	if rec.Name != "" && (rec.Kind == wire.Lifecycle || rec.Kind == wire.Said) {
		return rec.Name
	}
	return rec.Machine
}
