package symptom

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// What the report of a failure shows of its power cuts.
const (
	shownCuts       = 2
	recordsOfOneCut = 4
)

// PowerCuts returns the power cuts of a timeline, in order. Each consists of the Disk records of one machine
// at one instant.
func PowerCuts(timeline []wire.Record) [][]wire.Record {
	records := slices.DeleteFunc(slices.Clone(timeline), func(r wire.Record) bool {
		return r.Kind != wire.Disk || !slices.Contains([]string{wire.DiskLast, wire.DiskLost, wire.DiskTorn}, r.Name)
	})
	return ordered.Groups(records, func(r wire.Record) [2]any { return [2]any{r.At, r.Machine} })
}

func harmless(cut []wire.Record) bool {
	return !slices.ContainsFunc(cut, func(r wire.Record) bool { return r.Name != wire.DiskLast })
}

// Losses returns a few records about the last power cuts of a timeline: the operation before each cut, and
// what the cut lost. Cuts that lost something take precedence. left counts the records about power cuts that
// are not shown.
func Losses(timeline []wire.Record) (shown []wire.Record, left int) {
	cuts := PowerCuts(timeline)
	for _, c := range cuts {
		left += len(c)
	}
	if harmful := slices.DeleteFunc(slices.Clone(cuts), harmless); len(harmful) > 0 {
		cuts = harmful
	}
	for _, c := range cuts[max(0, len(cuts)-shownCuts):] {
		shown = append(shown, ordered.Head(c, recordsOfOneCut)...)
	}
	return shown, left - len(shown)
}
