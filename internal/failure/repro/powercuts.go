package repro

import (
	"slices"

	"github.com/ijongo/ijongo/internal/base/ordered"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// What the report of a failure shows of its power cuts.
const (
	shownCuts       = 2
	recordsOfOneCut = 4
)

// powerCuts returns those of a timeline, in order. Each is the Disk records of one machine at one instant.
func powerCuts(timeline []wire.Record) [][]wire.Record {
	records := slices.DeleteFunc(slices.Clone(timeline), func(r wire.Record) bool {
		return r.Kind != wire.Disk || !slices.Contains([]string{wire.DiskLast, wire.DiskLost, wire.DiskTorn}, r.Name)
	})
	return ordered.Groups(records, func(r wire.Record) [2]any { return [2]any{r.At, r.Machine} })
}

func harmless(cut []wire.Record) bool {
	return !slices.ContainsFunc(cut, func(r wire.Record) bool { return r.Name != wire.DiskLast })
}

// Losses returns a few records of a timeline on its last power cuts: the operation before each, and
// what it lost. Cuts that lost something take precedence. left counts the other records on power cuts.
func Losses(timeline []wire.Record) (shown []wire.Record, left int) {
	cuts := powerCuts(timeline)
	for _, c := range cuts {
		left += len(c)
	}
	if harmful := slices.DeleteFunc(slices.Clone(cuts), harmless); len(harmful) > 0 {
		cuts = harmful
	}
	for _, c := range cuts[max(0, len(cuts)-shownCuts):] {
		shown = append(shown, c[:min(len(c), recordsOfOneCut)]...)
	}
	return shown, left - len(shown)
}
