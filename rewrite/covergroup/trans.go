package covergroup

import (
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// trans makes the spec of the transitions between the bins of a point.
func (r *resolver) trans(m *member, item probe.ItemSpec) {
	pos := m.NamePos
	if !pos.IsValid() {
		pos = m.Pos
	}
	p := r.pointNamed(item.Name, pos)
	if p == nil {
		return
	}
	s := probe.TransSpec{ItemSpec: item, Point: p.index, All: m.Trans.All}
	n := len(p.wanted())
	switch {
	case s.All && n < 2:
		r.failAt(m.Trans.Pos, "name a transition, as A[*2]", "point %s has one bin, and there are no transitions between two", p.name)
		return
	case s.All && n*(n-1) > maxBins:
		r.failAt(m.Trans.Pos, "name the transitions that matter, as A=>B", "all transitions of %s are %d, more than %d", p.name, n*(n-1), maxBins)
		return
	}
	seen := map[string]bool{}
	add := func(paths []annot.Path, kind string) {
		for i := range paths {
			path := &paths[i]
			name := strings.Join(strings.Fields(path.Text), "")
			if seen[name] {
				r.failAt(path.Pos, "leave one out", "%s is there twice", name)
				continue
			}
			seen[name] = true
			if steps, ok := r.steps(p, path); ok {
				s.Paths = append(s.Paths, probe.PathSpec{Name: name, Kind: kind, Steps: steps})
			}
		}
	}
	add(m.Trans.Paths, probe.Wanted)
	if m.Ignore != nil {
		add(m.Ignore.Paths, probe.Ignore)
	}
	if m.Never != nil {
		add(m.Never.Paths, probe.Never)
	}
	bins := len(m.Trans.Paths)
	if s.All {
		bins = n * (n - 1)
	}
	r.count(m, bins)
	r.g.Spec.Trans = append(r.g.Spec.Trans, s)
}

// steps are the bins of a path.
func (r *resolver) steps(p *point, path *annot.Path) (list []probe.StepSpec, ok bool) {
	ok = true
	for i := range path.Steps {
		step := &path.Steps[i]
		b := r.binNamed(p, &step.Bin)
		if b == nil {
			ok = false
			continue
		}
		s := probe.StepSpec{Bin: b.index, Goto: step.Goto}
		if step.Max > 1 {
			s.Min, s.Max = step.Min, step.Max
		}
		list = append(list, s)
	}
	return list, ok
}

// binNamed finds the bin of a name, or of a constant that is its only value.
// It reports a missing one.
func (r *resolver) binNamed(p *point, b *annot.Bin) *bin {
	for _, name := range []string{b.Name, nameOf(b)} {
		if have := p.named(name); have != nil && name != "" {
			return r.allowed(p, have, b)
		}
	}
	if !b.Range && b.Lo != nil {
		v := r.valueOf(p, b.Lo)
		for _, have := range p.bins {
			if v != nil && have.cond == nil && !have.other && have.in.one() && equal(have.in.lo, v) {
				return r.allowed(p, have, b)
			}
		}
	}
	r.failAt(b.Pos, instead(b.Name, binNames(p.bins), "name a bin"), "point %s has no bin %s", p.name, b.Name)
	return nil
}

// allowed reports a bin that fails the run by itself.
func (r *resolver) allowed(p *point, have *bin, b *annot.Bin) *bin {
	if have.kind == probe.Never {
		r.failAt(b.Pos, "leave it out", "bin %s of point %s fails the run by itself", have.name, p.name)
		return nil
	}
	return have
}
