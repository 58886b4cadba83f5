package repro

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Input is what a harness plays: bytes, or a scenario together with its text.
//
// A scenario is parsed where its text enters the program, and travels as an Input from there on. Use engines.Parse for
// the content of a file or the input of a worker's run, [Reported] for the scenario in a worker's report, and [InputOf]
// for an edited scenario.
type Input struct {
	Data     []byte             // what a worker gets, and what a file holds
	Scenario *scenario.Scenario // nil for bytes; its users share it, and change only copies
}

// InputOf returns the input that plays a scenario.
func InputOf(s *scenario.Scenario) Input { return Input{s.Format(), s} }

// Reported returns the scenario that a harness has written for the input of a run. The result is zero if the harness
// has written none.
func Reported(o wire.Outcome) (Input, error) {
	if o.Played == nil {
		return Input{}, nil
	}
	return ParseReport(o.Played.Scenario)
}

// ParseReport parses a scenario that a harness has written. For an empty text, the result is zero.
func ParseReport(text string) (Input, error) {
	if text == "" {
		return Input{}, nil
	}
	s, err := scenario.Parse([]byte(text))
	if err != nil {
		return Input{}, fmt.Errorf("the harness wrote a scenario that cannot be read: %w", err)
	}
	return Input{[]byte(text), s}, nil
}

// Size returns the size of an input: the number of steps of a scenario, of events of a schedule that are not
// idle, or else of bytes.
func (h Harness) Size(in Input) int {
	n := h.Len(in)
	for i := range n {
		if h.idle(in, i) {
			n--
		}
	}
	return n
}

// Len returns the length of an input: in steps, in events if it is a schedule, or else in bytes.
func (h Harness) Len(in Input) int {
	switch {
	case in.Scenario != nil:
		return len(in.Scenario.Steps)
	case h.Record == 0:
		return len(in.Data)
	}
	return max(0, len(in.Data)-h.Header) / h.Record
}

// Prefix returns the header and the first n events or steps of an input.
func (h Harness) Prefix(in Input, n int) []byte {
	if in.Scenario != nil {
		return edit.Prefix(in.Scenario, n).Format()
	}
	return ordered.Head(in.Data, h.Header+n*h.Record)
}

// idle reports whether event i of an input does nothing.
func (h Harness) idle(in Input, i int) bool {
	hasEvents := in.Scenario == nil && h.Record > 0 && len(h.Kinds) > 0
	return hasEvents && h.Kinds[int(in.Data[h.Header+i*h.Record])%len(h.Kinds)].Idle
}

// leaveOut returns an input without event i. As in shrinking, an idle event takes its place if the harness has
// one, so that the events after it keep their times.
func (h Harness) leaveOut(in Input, i int) []byte {
	if in.Scenario != nil {
		return edit.Deleted(in.Scenario, i).Format()
	}
	rest := slices.Clone(in.Data)
	at := h.Header + i*h.Record
	if kind := slices.IndexFunc(h.Kinds, func(k probe.Kind) bool { return k.Idle }); kind >= 0 {
		rest[at] = byte(kind)
		return rest
	}
	return slices.Delete(rest, at, at+h.Record)
}
