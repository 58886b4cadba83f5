package campaign

import (
	"slices"

	"github.com/ijongo/ijongo/cover"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// A crossPlace identifies a bin among those of all automatic crosses.
type crossPlace struct{ cross, row, column string }

// resumeCrosses takes over the automatic crosses of earlier campaigns. Other code may have had
// operations, gaps and states that no longer exist, and their bins would be holes for ever. So after
// a change of the code, a bin gets its earlier counts only when a worker reports it again. The sweep
// begins again, since no check has seen that code. Other settings count as other code.
func (v *coverage) resumeCrosses(earlier []cover.Cross, changed bool) {
	if !changed {
		v.profile.AddCrosses(earlier)
		v.past.totals = v.profile.CrossTotals()
		return
	}
	v.past.crosses = make(map[crossPlace]wire.CrossBin)
	eachCrossBin(earlier, func(place crossPlace, b *wire.CrossBin) {
		if !slices.Contains(sweepLists, place.cross) {
			v.past.crosses[place] = *b
		}
	})
}

// receiveCrosses adds what the crosses of a worker have gained since its last message.
func (v *coverage) receiveCrosses(gained []cover.Cross) {
	eachCrossBin(gained, func(place crossPlace, b *wire.CrossBin) {
		b.Add(v.past.crosses[place])
		delete(v.past.crosses, place)
	})
	v.profile.AddCrosses(gained)
}

func eachCrossBin(crosses []cover.Cross, visit func(crossPlace, *wire.CrossBin)) {
	for _, c := range crosses {
		for _, row := range c.Rows {
			for k := range row.Bins {
				visit(crossPlace{c.Name, row.Name, row.Bins[k].Column}, &row.Bins[k])
			}
		}
	}
}
