//go:build go1.27

package workload

import "fmt"

// UniqueIDs asks for ids, such as those of a sequence or a timestamp oracle. None may be issued twice.
type UniqueIDs struct {
	Next func(machine string) (string, error)

	// Less, if not nil, orders ids. Each must be greater than all that were returned before its call.
	Less func(a, b string) bool

	Options Options
}

// Attach adds the clients and checks to a cluster. It panics if Next is missing.
func (s UniqueIDs) Attach(c Cluster) {
	d := newDriver(c, "UniqueIDs", s.Options)
	d.require(s.Next != nil, "a function is missing (set Next)")
	g := &ids{UniqueIDs: s, driver: d, issued: map[string]*op{}}
	d.writers(g.next).offer(d.stepOf("next", g.next))
	d.finallyWrites(g.next)
	d.declare(checkUnique)
	d.declareIf(s.Less != nil, checkRising)
	d.conclude()
}

// The checks of ids take constant time, and need no budget.
type ids struct {
	UniqueIDs
	*driver
	issued   map[string]*op
	greatest *op
}

func (g *ids) next(at route) *op {
	o, before := g.begin(at, "next"), g.greatest
	var id string
	g.perform(o, func() (_ string, err error) {
		id, err = g.Next(at.machine)
		return id, err
	})
	g.writables.note(o, "next", g.next)
	if !o.ok() {
		return o
	}
	if other := g.issued[id]; other != nil {
		g.violated(checkUnique, conflictOf(fmt.Sprintf("%q is issued twice", clip(id)), other, o))
	} else if g.Less != nil && before != nil && !g.Less(before.result, id) {
		g.violated(checkRising, conflictOf(fmt.Sprintf("%q follows %q", clip(id), clip(before.result)), before, o))
	}
	if g.issued[id] = o; g.Less != nil && (g.greatest == nil || g.Less(g.greatest.result, id)) {
		g.greatest = o
	}
	return o
}
