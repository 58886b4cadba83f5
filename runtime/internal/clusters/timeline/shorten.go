//go:build go1.27

package timeline

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The bounds of a timeline, in records. Faults and what happens to machines do not count.
const (
	maxLines   = 10000
	endLines   = 2000 // those before the end are always kept
	faultLines = 6000 // those of the time of the faults, unless the recovery needs fewer
)

// Shorten bounds the timeline of a long run. It keeps the end, the time of the faults and
// the beginning of the recovery. Where one of these is too long, it keeps what is closest to
// a fault, to a start or end of a machine, or to a stage of a suspicion.
func Shorten(records []wire.Record) []wire.Record {
	if len(records) <= maxLines {
		return records
	}
	distance := distances(records)
	var faults, recovery []int
	phase := &faults
	for i, r := range records[:len(records)-endLines] {
		if distance[i] > 0 {
			*phase = append(*phase, i)
		} else if r.Kind == wire.Lifecycle && r.Text == control.FaultsOver {
			phase = &recovery
		}
	}
	drop := make([]bool, len(records))
	keepClosest := func(indexes []int, n int) (kept int) {
		if len(indexes) <= n {
			return len(indexes)
		}
		slices.SortStableFunc(indexes, ordered.By(func(a int) int { return distance[a] }))
		for _, i := range indexes[n:] {
			drop[i] = true
		}
		return n
	}
	const room = maxLines - endLines
	share := max(room-len(recovery), faultLines)
	keepClosest(recovery, room-keepClosest(faults, share))
	return without(records, drop)
}

// distances returns how far each record is from the nearest landmark, or from the start.
func distances(records []wire.Record) []int {
	distance, d := make([]int, len(records)), 0
	for i, r := range records {
		isStage := r.Kind == wire.Annotation && r.Name == wire.StagePassed
		if d++; r.Kind == wire.Injected || r.Kind == wire.Lifecycle || r.Kind == wire.Disk || r.Kind == wire.Remark || isStage {
			d = 0
		}
		distance[i] = d
	}
	for i := len(records) - 2; i >= 0; i-- {
		distance[i] = min(distance[i], distance[i+1]+1)
	}
	return distance
}

// without replaces each stretch of dropped records by a remark. The last record is kept.
func without(records []wire.Record, drop []bool) (short []wire.Record) {
	gap := 0
	for i, r := range records {
		if drop[i] {
			gap++
			continue
		}
		if gap > 0 {
			text := fmt.Sprintf("(%d lines are left out: ijongo replay -all prints them)", gap)
			if gap == 1 {
				text = "(1 line is left out: ijongo replay -all prints it)"
			}
			short, gap = append(short, wire.Record{At: records[i-gap].At, Kind: wire.Remark, Text: text}), 0
		}
		short = append(short, r)
	}
	return short
}
