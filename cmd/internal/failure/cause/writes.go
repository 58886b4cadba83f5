package cause

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file reads the writes of a trail, and tells the place of a write from a helper that many places use.

// A Write is a call that changes a disk.
type Write struct {
	wire.Point
	Calls []wire.Frame
	sync  *[]wire.Frame // the stack of the next call for its file if that is a sync, or else nil
}

func (w Write) isSynced() bool { return w.sync != nil }

// changesName reports whether w changes a directory entry, and so needs the sync of another file than its own.
func (w Write) changesName() bool {
	return w.OfName || slices.Contains([]string{"create", "rename", "unlink"}, w.Kind)
}

func WritesOf(p *wire.Played) []Write { return WritesBefore(p, len(p.Trail)) }

// WritesBefore returns the writes before an index of a trail, in order.
func WritesBefore(p *wire.Played, end int) (all []Write) {
	open := map[string][]int{} // for each machine, the indexes of the writes that the next sync may be for
	for _, point := range p.Trail[:end] {
		waiting := open[point.Machine]
		switch {
		case point.Kind == wire.PointActed || point.Kind == wire.PointKilled: // a sync in the next start comes too late
			waiting = nil
		case !point.IsOfDisk():
		case point.IsSync():
			waiting = slices.DeleteFunc(waiting, func(i int) bool {
				isCovered := point.Name == all[i].Name || point.Name == "" || all[i].changesName()
				if isCovered {
					all[i].sync = new(p.CallersOf(point))
				}
				return isCovered
			})
		default:
			waiting = slices.DeleteFunc(waiting, func(i int) bool { return all[i].Name == point.Name })
			waiting = append(waiting, len(all))
			all = append(all, Write{Point: point, Calls: p.CallersOf(point)})
		}
		open[point.Machine] = waiting
	}
	return all
}

func madeAt(p Place, all []Write) []Write {
	return ordered.Filter(all, func(w Write) bool { return p.Begins(w.Calls) })
}

func syncRate(all []Write) lab.Rate {
	return lab.Rate{Hits: ordered.Count(all, Write.isSynced), Runs: len(all)}
}

func isSeldom(r lab.Rate) bool { return 3*r.Hits <= r.Runs }
func isUsual(r lab.Rate) bool  { return 2*r.Hits > r.Runs }

// placeOfWrite returns the place of the write with a stack, given the writes of some runs. The place reaches out to the
// call that decides whether the write is synced. For example, these writes have two places, although both are made in
// store:
//
//	func (l *Log) vote()   { l.store(record, false) }
//	func (l *Log) accept() { l.store(record, true) }
//
// If no call decides that, all callers of store share one place.
func placeOfWrite(stack []wire.Frame, seen []Write) Place {
	depth := max(len(PlaceOf(stack)), syncingDepth(stack, madeAt(stack, seen)))
	for inner := 1; inner < len(stack); inner++ {
		if seen = madeAt(stack[:inner], seen); callersDecide(seen, inner) {
			depth = max(depth, inner+1)
		}
	}
	return stack[:depth]
}

// syncingDepth returns how many calls of a stack it takes to reach the function that also syncs the writes of that
// stack. It returns 0 unless they are usually synced.
func syncingDepth(stack []wire.Frame, own []Write) int {
	i := slices.IndexFunc(own, Write.isSynced)
	if i < 0 || !isUsual(syncRate(own)) {
		return 0
	}
	return 1 + slices.IndexFunc(stack, func(f wire.Frame) bool {
		return slices.ContainsFunc(*own[i].sync, func(syncing wire.Frame) bool { return syncing.Func == f.Func })
	})
}

// callersDecide reports whether writes that share their inner calls are usually synced for one caller, and seldom for
// another.
func callersDecide(all []Write, inner int) bool {
	byCaller := map[string][]Write{}
	for _, w := range all {
		if inner < len(w.Calls) {
			byCaller[w.Calls[inner].Pos] = append(byCaller[w.Calls[inner].Pos], w)
		}
	}
	var rates []lab.Rate
	for _, writes := range byCaller {
		rates = append(rates, syncRate(writes))
	}
	return slices.ContainsFunc(rates, func(low lab.Rate) bool {
		return isSeldom(low) && slices.ContainsFunc(rates, func(high lab.Rate) bool { return isUsual(high) && lab.ClearlyBelow(low, high) })
	})
}

// writesSeveralFiles reports whether the very same calls write files with different roles.
func writesSeveralFiles(all []Write) bool {
	first := map[string]string{} // the first file of each stack
	for _, w := range all {
		key := fmt.Sprint(w.Calls)
		if name, ok := first[key]; !ok {
			first[key] = w.Name
		} else if !SameFile(name, w.Name) {
			return true
		}
	}
	return false
}
