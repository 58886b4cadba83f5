package covergroup

import (
	"fmt"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/rewrite/internal/expr"
)

// evaluate checks all that is evaluated at a place. It reports whether the
// next place is worth looking at.
func (r *resolver) evaluate(at *Place) bool {
	reported := len(r.errs)
	if d := r.g.d; d != nil {
		b := r.builder(at, d)
		if d.If != nil {
			at.guard.If, at.guard.Parts = b.Clause(d.If, true)
			r.g.Spec.Guard = at.guard.Parts.Texts()
		}
		at.guard.IfFollows = b.Followed()
		r.keyBy(b, at, d.By)
	} else {
		r.ownInstance(at)
	}
	for _, p := range r.g.points {
		at.points = append(at.points, r.check(p, at))
	}
	if len(r.errs) > reported {
		return false
	}
	for _, e := range r.events() {
		at.events = append(at.events, r.event(e, at))
	}
	return len(r.errs) == reported
}

// keyBy gives the place the key that distinguishes the instances.
func (r *resolver) keyBy(b *expr.Builder, at *Place, by []annot.Expr) {
	at.by = r.instance(b, by)
	at.guard.Follows, at.guard.Wild = b.Followed(), b.Wild()
	r.take(b, at)
}

// instance is the text of a group's key: of the object for a pointer, else an
// integer.
func (r *resolver) instance(b *expr.Builder, by []annot.Expr) string {
	key := b.Operands(by)
	if len(b.Errors) > 0 || len(by) == 0 {
		return b.Key(key)
	}
	object := len(by) == 1 && gocode.Is[*types.Pointer](key[0].Type)
	if len(r.g.Spec.By) > 0 && object != r.g.object {
		b.Fail(&by[0], token.NoPos, "use two groups", "%s is a pointer at one place and not at another", annot.Text(by))
		return ""
	}
	r.g.Spec.By, r.g.object = annot.Text(by), object
	if object {
		return key[0].Text
	}
	return b.Key(key)
}

// placeOwn makes the places of a type's own group: the writes to each watched
// field.
func (r *resolver) placeOwn() {
	for _, m := range r.g.members {
		if !slices.ContainsFunc(r.g.places, func(at *Place) bool { return slices.Equal(at.field.Names, m.field.Names) }) {
			at := m.field.Write
			at.from, at.field = m.Pos, m.field
			r.g.places = append(r.g.places, at)
		}
	}
}

// keyed is the member whose clause by distinguishes the instances of a type's own
// group, or nil: then each struct is one.
func (r *resolver) keyed() (by *member) {
	for _, m := range r.g.members {
		switch {
		case len(m.By) == 0:
		case by == nil:
			by = m
		case annot.Text(by.By) != annot.Text(m.By):
			r.failAt(m.By[0].Pos, "write the same on all fields of the type", "the instances of %s are told apart by %s already", r.g.name, annot.Text(by.By))
		}
	}
	return by
}

// ownInstance is the key of a type's own group.
func (r *resolver) ownInstance(at *Place) {
	if r.by == nil {
		r.g.object, r.g.Spec.By, at.by = true, at.Owner, at.Owner
		if strings.HasPrefix(at.Owner, r.g.pkg.Prefix) { // a type without methods has no name for its receiver
			r.g.Spec.By = r.g.name
		}
		return
	}
	key := make([]annot.Expr, len(r.by.By))
	for i := range key {
		e, err := r.qualified(r.by, &r.by.By[i], at)
		if err != nil {
			r.errs = append(r.errs, err)
			return
		}
		key[i] = *e
	}
	r.keyBy(r.builder(at, r.by.Directive), at, key)
	r.g.Spec.By = annot.Text(r.by.By)
}

// emit puts the samples of the group into their places, and declares what they
// call.
func (r *resolver) emit() {
	for _, point := range r.g.points {
		if len(point.conds) == 0 {
			r.g.pkg.Declare(r.classify(point))
		}
	}
	r.g.pkg.Declare(r.sampler())
	for _, at := range r.g.places {
		at.Put(r.sample(at))
	}
}

// call is the name, without the prefix of the package, of the function that
// samples the group.
func (r *resolver) call() string { return fmt.Sprintf("sample%d", r.g.ordinal) }

// sampler is the declaration of that function:
//
//	func ijongo_sample0(by ijongo_rt.Any, p0 ijongo_rt.Int) { ijongo_rt.SampleObject(0, by, 0, p0) }
func (r *resolver) sampler() string {
	g := r.g
	by, fn := "by ijongo_rt.Uint64", "SampleGroup"
	if g.object {
		by, fn = "by ijongo_rt.Any", "SampleObject"
	}
	params, args := []string{by}, []string{g.pkg.Group(g.number), "by", "0"}
	if len(g.Spec.Events) > 0 {
		params, args[2] = append(params, "events ijongo_rt.Uint64"), "events"
	}
	for i := range g.points {
		params = append(params, fmt.Sprintf("p%d ijongo_rt.Int", i))
		args = append(args, fmt.Sprintf("p%d", i))
	}
	return fmt.Sprintf("func ijongo_%s(%s) { ijongo_rt.%s(%s) }", r.call(), strings.Join(params, ", "), fn, strings.Join(args, ", "))
}

// sample is the statement that samples the group at a place:
//
//	if ijongo_observed() { ijongo_sample0(r, ijongo_g0p0(ijongo_u64(r.state))) }
func (r *resolver) sample(at *Place) string {
	p := at.Package
	args := []string{at.by}
	if len(at.events) > 0 {
		args = append(args, strings.Join(at.events, " | "))
	}
	stmt := p.Prefix + r.call() + "(" + strings.Join(slices.Concat(args, at.points), ", ") + ")"
	return "if " + p.Use("observed") + "() { " + at.guard.Around(p, "group", r.g.number, at.When == Exit, stmt) + " }"
}
