package repro

import (
	"slices"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// An Input is what a harness plays: bytes, or the text of a scenario together with its parsed form.
type Input struct {
	Data     []byte
	Scenario *scenario.Scenario // nil for bytes; its users share it, and change only copies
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
		return firstSteps(in.Scenario, n).Format()
	}
	return in.Data[:min(len(in.Data), h.Header+n*h.Record)]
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
		return withoutStep(in.Scenario, i).Format()
	}
	rest := slices.Clone(in.Data)
	at := h.Header + i*h.Record
	if kind := slices.IndexFunc(h.Kinds, func(k ijon.Kind) bool { return k.Idle }); kind >= 0 {
		rest[at] = byte(kind)
		return rest
	}
	return slices.Delete(rest, at, at+h.Record)
}
