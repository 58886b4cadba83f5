package main

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/internal/plural"
	"github.com/ijongo/ijongo/internal/quote"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// What the report of a failure shows of its power cuts.
const (
	shownCuts     = 2
	linesOfOneCut = 4
)

// A powerCut is the Disk records of one machine at one instant.
type powerCut []wire.Record

func (c powerCut) harmless() bool {
	return !slices.ContainsFunc(c, func(r wire.Record) bool { return r.Name != wire.DiskLast })
}

// powerCuts returns those of a timeline, in order.
func powerCuts(timeline []wire.Record) (cuts []powerCut) {
	for _, r := range timeline {
		if r.Kind != wire.Disk || !slices.Contains([]string{wire.DiskLast, wire.DiskLost, wire.DiskTorn}, r.Name) {
			continue
		}
		i := slices.IndexFunc(cuts, func(c powerCut) bool { return c[0].At == r.At && c[0].Machine == r.Machine })
		if i < 0 {
			i, cuts = len(cuts), append(cuts, nil)
		}
		cuts[i] = append(cuts[i], r)
	}
	return cuts
}

// losses returns a few lines of a timeline on its last power cuts: the operation before each, and
// what it lost. Cuts that lost something take precedence.
func losses(timeline []wire.Record) (lines []string) {
	cuts, left := powerCuts(timeline), 0
	for _, c := range cuts {
		left += len(c)
	}
	if harmful := slices.DeleteFunc(slices.Clone(cuts), powerCut.harmless); len(harmful) > 0 {
		cuts = harmful
	}
	for _, c := range cuts[max(0, len(cuts)-shownCuts):] {
		for _, r := range c[:min(len(c), linesOfOneCut)] {
			lines = append(lines, quote.Line(r.String()))
		}
	}
	if left -= len(lines); left > 0 {
		lines = append(lines, fmt.Sprintf("(and %s on power cuts in the timeline)", plural.Of(left, "more line")))
	}
	return lines
}
