package report

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/campaign"
	"github.com/ijongo/ijongo/cover"
	"github.com/ijongo/ijongo/rewrite"
)

// Watch warns once if the code is not deterministic.
func (o *Search) Watch(p campaign.Progress) {
	const enough = 200       // second runs
	const steadyShare = 0.95 // of them must equal the first, or feedback is mostly noise
	if !o.warned && p.Checked >= enough && p.Steady() < steadyShare {
		o.warned = true
		o.logf("only %.0f %% of second runs give the same feedback as the first: the code is not deterministic; what differs: %s",
			100*p.Steady(), strings.Join(p.Unstable, ", "))
		o.blame(p)
	}
}

// blame names what is likely to make two runs of one input differ.
func (o *Search) blame(p campaign.Progress) {
	for _, c := range likely(o.Causes, p.Unstable) {
		o.logf("%s: a likely cause is %s (%s)", c.Pos, c.What, c.Advice())
	}
}

// likely returns a few causes. Random numbers change everything that comes after them. An
// order changes what is beside it.
func likely(causes []rewrite.Cause, unstable []string) []rewrite.Cause {
	const few = 5
	far := func(c rewrite.Cause) int {
		if c.Kind == rewrite.ByRandom {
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
	slices.SortStableFunc(list, func(a, b rewrite.Cause) int { return cmp.Compare(far(a), far(b)) })
	return list[:min(few, len(list))]
}
