package shrink

import (
	"cmp"
	"slices"
)

// A Pass is one kind of edit, with what its runs have cost and gained.
type Pass struct {
	Name    string
	Runs    int
	Better  int // candidates of it that have been accepted
	Removed int // steps, events or bytes; negative if it has added some
}

// pass returns the account of the pass in hand. It is valid until the next call.
func (l *loop) pass() *Pass {
	i := l.passIndex(l.lab.Doing)
	if i < 0 {
		i, l.passes = len(l.passes), append(l.passes, Pass{Name: l.lab.Doing})
	}
	return &l.passes[i]
}

// credit counts an accepted candidate for the pass in hand.
func (l *loop) credit(removed int) {
	p := l.pass()
	p.Better, p.Removed = p.Better+1, p.Removed+removed
}

func (l *loop) passIndex(name string) int {
	return slices.IndexFunc(l.passes, func(p Pass) bool { return p.Name == name })
}

// byYield returns edits in the order of what they have gained for each run. One that has not been tried counts as
// if it had gained once in a few runs, so the first round keeps the order of the list.
func (l *loop) byYield(edits []proposer) []proposer {
	const few = 8
	yield := func(e proposer) float64 {
		p := Pass{}
		if i := l.passIndex(e.doing); i >= 0 {
			p = l.passes[i]
		}
		return float64(1+p.Better) / float64(few+p.Runs)
	}
	edits = slices.Clone(edits)
	slices.SortStableFunc(edits, func(a, b proposer) int { return cmp.Compare(yield(b), yield(a)) })
	return edits
}
