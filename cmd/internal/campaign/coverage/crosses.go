package coverage

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/internal/base/fingerprint"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A crossPlace identifies a bin among those of all automatic crosses.
type crossPlace struct{ cross, row, column string }

// followEdit removes from the profile of earlier campaigns what no longer holds for the present source. It notes in
// the new fingerprint what has been edited.
func (v *Coverage) followEdit(old *cover.Profile, before, after *fingerprint.Program, logf func(string, ...any)) {
	edit := newSourceEdit(before, after, old.Edges, v.functions)
	checkedBefore := checkedCases(old)
	reopened := edit.apply(old)
	switch checked := checkedCases(old); {
	case v.folder.OtherSettings:
		restartSweep(old, "-set or the harness's variables have changed", logf)
	case before.Harness != after.Harness:
		restartSweep(old, "the harness or its checks have changed", logf)
	case checked < checkedBefore:
		logf("the sweep keeps %d of %s, and begins with the changed code", checked, plural.Of(checkedBefore, "checked case"))
	}
	v.Edited = slices.Concat(edit.functions, reopened)
	if len(v.Edited) == 0 { // the search after the latest edit may have been too short
		v.Edited = before.Edited
	}
	slices.Sort(v.Edited)
	after.Edited = v.Edited
}

func checkedCases(p *cover.Profile) (n int) {
	for _, c := range p.Crosses {
		if progress.IsSweepList(c) {
			n += cover.TotalOf(c).Hit
		}
	}
	return n
}

// restartSweep removes the sweep from a profile, and says why.
func restartSweep(p *cover.Profile, reason string, logf func(string, ...any)) {
	if slices.ContainsFunc(p.Crosses, progress.IsSweepList) {
		logf("the sweep begins again, because %s", reason)
	}
	p.Crosses = slices.DeleteFunc(p.Crosses, progress.IsSweepList)
}

// resumeCrosses takes over the automatic crosses of earlier campaigns. Other code may have had operations and states
// that no longer exist, and their bins would be holes for ever. So after a change of the code or the settings, a bin
// outside the sweep gets its earlier counts only when a worker reports it again.
func (v *Coverage) resumeCrosses(earlier []cover.Cross, changed bool) {
	v.past.crosses = make(map[crossPlace]wire.CrossBin)
	for _, c := range earlier {
		if changed && !progress.IsSweepList(c) {
			eachCrossBin([]cover.Cross{c}, func(place crossPlace, b *wire.CrossBin) { v.past.crosses[place] = *b })
		} else if len(c.Rows) > 0 {
			v.profile.AddCrosses([]cover.Cross{c})
		}
	}
	v.past.totals = v.profile.CrossTotals()
}

// ReceiveCrosses adds what the crosses of a worker have gained since its last message.
func (v *Coverage) ReceiveCrosses(gained []cover.Cross) {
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
