package covergroup

import (
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// cross makes the spec of a product of points.
func (r *resolver) cross(m *member, item probe.ItemSpec) {
	axes, ok := r.axes(m)
	if !ok {
		return
	}
	s := probe.CrossSpec{ItemSpec: item}
	product := 1
	for _, a := range axes {
		spec := probe.AxisSpec{Point: a.index}
		if a.term.Instance != "" {
			spec.Instance = a.term.Instance[0]
		}
		s.Axes = append(s.Axes, spec)
		if product *= len(a.wanted()); product > maxBins {
			break
		}
	}
	if product > maxBins {
		r.failAt(m.Cross[0].Pos, "cross fewer points, or points with fewer bins", "cross %s has more than %d bins", item.Name, maxBins)
		return
	}
	var ignored, never int
	s.Ignore, ignored = r.tuples(m, axes, m.Ignore, "ignore")
	s.Never, never = r.tuples(m, axes, m.Never, "never")
	if ignored == product {
		r.failAt(m.Ignore.Pos, "ignore less", "cross %s has no bins left", item.Name)
	}
	if len(r.errs) > 0 && (ignored < 0 || never < 0) {
		return
	}
	r.count(m, product-ignored)
	r.g.Spec.Crosses = append(r.g.Spec.Crosses, s)
}

// axes finds the points of a cross.
func (r *resolver) axes(m *member) (list []axis, ok bool) {
	ok = true
	for _, t := range m.Cross {
		p := r.pointNamed(t.Point, t.Pos)
		switch {
		case p == nil:
			ok = false
		case t.Instance != "" && t.Instance != "a" && t.Instance != "b":
			r.failAt(t.Pos, "write "+t.Point+"@a and "+t.Point+"@b", "the instances of a cross are a and b, not %s", t.Instance)
			ok = false
		case t.Instance != "" && r.g.Spec.By == "":
			r.failAt(t.Pos, "write ; by E after the group, or leave out @"+t.Instance, "group %s has one instance only", r.g.name)
			ok = false
		}
		list = append(list, axis{p, t})
	}
	return list, ok
}

// tuples are the tuples of bins for which a condition holds, and how many
// there are. A tuple with -1 stands for all bins on an axis. The count is -1
// when something was reported.
func (r *resolver) tuples(m *member, axes []axis, sel *annot.Selection, clause string) (list [][]int, n int) {
	if sel == nil {
		return nil, 0
	}
	c := &crossing{resolver: r, axes: axes, cond: sel.Cond}
	test := c.compile(sel.Cond.Node)
	if c.failed {
		return nil, -1
	}
	walk := tupleWalk{axes: axes, test: test, at: make([]*bin, len(axes))}
	list = walk.from(0)
	switch {
	case walk.stuck != nil:
		r.failAt(sel.Cond.Position(walk.stuck.pos), "split the bin, or compare with its name", "%s is not decided by bin %s of point %s", walk.stuck.text, walk.stuck.bin.name, walk.stuck.point)
		return nil, -1
	case walk.n == 0:
		r.failAt(sel.Pos, "leave out the clause", "%s %s holds for no bin of the cross", clause, sel.Text)
		return nil, -1
	}
	return list, walk.n
}

// tupleWalk goes through all tuples of bins.
type tupleWalk struct {
	axes  []axis
	test  func([]*bin) verdict
	at    []*bin
	n     int        // tuples for which the condition holds
	stuck *undecided // the first tuple for which it is not decided
}

// from lists the tuples from an axis on; the bins before are chosen. Where all
// bins of the last axes are in, they are one tuple.
func (w *tupleWalk) from(i int) (list [][]int) {
	if i == len(w.axes) {
		switch v := w.test(w.at); {
		case v.why != nil:
			if w.stuck == nil {
				w.stuck = v.why
			}
		case v.holds:
			w.n++
			return [][]int{make([]int, 0, i)}
		}
		return nil
	}
	wanted := w.axes[i].wanted()
	whole := true
	for _, b := range wanted {
		w.at[i] = b
		rest := w.from(i + 1)
		for _, tail := range rest {
			list = append(list, append([]int{b.index}, tail...))
		}
		whole = whole && len(rest) == 1 && !slices.ContainsFunc(rest[0], func(b int) bool { return b >= 0 })
	}
	if whole {
		return [][]int{slices.Repeat([]int{-1}, len(w.axes)-i)}
	}
	return list
}
