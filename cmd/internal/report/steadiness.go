package report

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Watch warns once if the code is not deterministic.
func (o *Search) Watch(p progress.Progress) {
	const enough = 200       // second runs
	const steadyShare = 0.95 // of them must equal the first, or feedback is mostly noise
	o.latest = o.ran(p)
	if !o.warned && p.Checked >= enough && p.Steady() < steadyShare {
		o.warned = true
		o.logf("only %.0f %% of second runs give the same feedback as the first: the code is not deterministic; what differs: %s",
			100*p.Steady(), strings.Join(p.Unstable, ", "))
		o.blame(p)
	}
}

// Nondeterminism names the code that has run and is not deterministic, unless the log has done so.
func (o *Search) Nondeterminism(r *campaign.Result) {
	o.latest = o.ran(r.Progress)
	runsDiffer := len(r.Unstable) > 0 || slices.ContainsFunc(r.Found, (*folder.Failure).Flaky)
	if runsDiffer && !o.warned {
		o.blame(r.Progress)
	}
	rest := slices.DeleteFunc(o.ran(r.Progress), func(c manifest.Cause) bool { return slices.Contains(o.blamed, c) })
	lines := hazardLines(rest)
	if reportHasCrossings := !o.AsFound && slices.ContainsFunc(r.Found, isDoubtful); runsDiffer && !reportHasCrossings {
		lines = append(lines, crossingLines(slices.DeleteFunc(rest, func(c manifest.Cause) bool { return !c.Crossing }))...)
	}
	for _, line := range lines {
		o.logf("%s", line)
	}
}

// ran returns the causes whose code has run. A crossing replaces another cause at its position, as it says more.
func (o *Search) ran(p progress.Progress) []manifest.Cause {
	all := ordered.Filter(o.Causes, func(c manifest.Cause) bool { return slices.Contains(p.Hazards, c.Pos) })
	return slices.DeleteFunc(slices.Clone(all), func(c manifest.Cause) bool {
		return !c.Crossing && slices.ContainsFunc(all, func(other manifest.Cause) bool { return other.Crossing && other.Pos == c.Pos })
	})
}

// hazardLines names the causes that matter even if no two runs have differed yet.
func hazardLines(causes []manifest.Cause) (lines []string) {
	for _, c := range causes {
		if c.Certain {
			lines = append(lines, fmt.Sprintf("%s: not deterministic: %s (%s)", c.Pos, c.What, c.Advice()))
		}
	}
	return fewLines(lines, "not deterministic")
}

// fewLines shortens a long list of places, which are as fault says.
func fewLines(lines []string, fault string) []string {
	const most = 10
	if len(lines) > most+1 {
		return append(lines[:most], fmt.Sprintf("%d more places are %s (-json has their positions in Hazards)", len(lines)-most, fault))
	}
	return lines
}

// blame names what is likely to make two runs of one input differ.
func (o *Search) blame(p progress.Progress) {
	ran := o.ran(p)
	isCrossing := func(c manifest.Cause) bool { return c.Crossing } // Nondeterminism or the report of a failure names it
	o.blamed = likely(slices.DeleteFunc(slices.Clone(ran), isCrossing), p.Unstable)
	for _, c := range o.blamed {
		o.logf("%s: a likely cause is %s (%s)", c.Pos, c.What, c.Advice())
	}
	if isCluster := o.Target.Package != nil && o.Target.Package.Simulated; len(ran) == 0 && !isCluster {
		o.logf("no known cause of differing runs has run (look for state that outlives a run, or write deterministic on in a sidecar for a dependency)")
	}
}

// likely returns a few causes. Random numbers change everything that comes after them. An
// order changes what is beside it.
func likely(causes []manifest.Cause, unstable []string) []manifest.Cause {
	const few = 5
	far := func(c manifest.Cause) int {
		if c.Kind == manifest.ByRandom {
			return -1
		}
		least := math.MaxInt
		file, line, _ := cover.SplitPos(c.Pos)
		for _, what := range unstable {
			at, n, _ := cover.SplitPos(what[strings.LastIndexByte(what, ' ')+1:])
			if at == file {
				least = min(least, max(n-line, line-n))
			}
		}
		return least
	}
	list := slices.Clone(causes)
	slices.SortStableFunc(list, ordered.By(far))
	return ordered.Head(list, few)
}
