package shrink

import "slices"

// A Pass is one kind of edit, with what its runs have cost and gained.
type Pass struct {
	Name    string
	Runs    int
	Better  int // candidates of it that have been accepted
	Removed int // steps, events or bytes; negative if it has added some
}

// pass returns the pass in hand. The pointer is valid until the next call.
func (l *Loop[W]) pass() *Pass {
	i := l.passIndex(l.Lab.Doing)
	if i < 0 {
		i, l.passes = len(l.passes), append(l.passes, Pass{Name: l.Lab.Doing})
	}
	return &l.passes[i]
}

// Credit counts an accepted candidate for the pass in hand.
func (l *Loop[W]) Credit(removed int) {
	p := l.pass()
	p.Better, p.Removed = p.Better+1, p.Removed+removed
}

func (l *Loop[W]) passIndex(name string) int {
	return slices.IndexFunc(l.passes, func(p Pass) bool { return p.Name == name })
}

// PassNamed returns what a pass has cost and gained so far.
func (l *Loop[W]) PassNamed(name string) Pass {
	if i := l.passIndex(name); i >= 0 {
		return l.passes[i]
	}
	return Pass{}
}
