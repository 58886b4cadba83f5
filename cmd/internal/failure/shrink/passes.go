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
func (m *minimizer) pass() *Pass { return m.passNamed(m.lab.Doing) }

// credit counts an accepted candidate for the pass in hand.
func (m *minimizer) credit(removed int) {
	p := m.pass()
	p.Better, p.Removed = p.Better+1, p.Removed+removed
}

func (m *minimizer) passNamed(name string) *Pass {
	i := slices.IndexFunc(m.passes, func(p Pass) bool { return p.Name == name })
	if i < 0 {
		i, m.passes = len(m.passes), append(m.passes, Pass{Name: name})
	}
	return &m.passes[i]
}

// byYield returns edits in the order of what they have gained for each run. One that has not been tried counts as
// if it had gained once in a few runs, so the first round keeps the order of the list.
func (m *minimizer) byYield(edits []proposer) []proposer {
	const few = 8
	yield := func(e proposer) float64 {
		p := Pass{}
		if i := slices.IndexFunc(m.passes, func(p Pass) bool { return p.Name == e.doing }); i >= 0 {
			p = m.passes[i]
		}
		return float64(1+p.Better) / float64(few+p.Runs)
	}
	edits = slices.Clone(edits)
	slices.SortStableFunc(edits, func(a, b proposer) int { return cmp.Compare(yield(b), yield(a)) })
	return edits
}
