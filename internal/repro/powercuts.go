package repro

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// What the report of a failure shows of its power cuts.
const (
	shownCuts       = 2
	recordsOfOneCut = 4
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

// Losses returns a few records of a timeline on its last power cuts: the operation before each, and
// what it lost. Cuts that lost something take precedence. left counts the other records on power cuts.
func Losses(timeline []wire.Record) (shown []wire.Record, left int) {
	cuts := powerCuts(timeline)
	for _, c := range cuts {
		left += len(c)
	}
	if harmful := slices.DeleteFunc(slices.Clone(cuts), powerCut.harmless); len(harmful) > 0 {
		cuts = harmful
	}
	for _, c := range cuts[max(0, len(cuts)-shownCuts):] {
		shown = append(shown, c[:min(len(c), recordsOfOneCut)]...)
	}
	return shown, left - len(shown)
}
