package expr

import (
	"slices"

	"github.com/ijongo/ijongo/annot"
)

// Statement is the Go statement of a directive that is no part of a group.
// Level is how many contexts a ctx opens in its function, and at an exit the
// statement is a deferred one. It is empty when there are errors.
func Statement(prog *Program, at Spot, ids IDs, d *annot.Directive, level int, exit bool) (string, annot.Errors) {
	c := caller{Builder: &Builder{Program: prog, Spot: at, Vouched: d.Pure}, ids: ids, level: level, observes: d.Observe, isStage: ids.IsStage(d)}
	call := c.call(d)
	guard := Guard{Follows: c.Followed()}
	if d.If != nil {
		guard.If, guard.Parts = c.Clause(d.If, c.reportsMisses(d))
	}
	guard.IfFollows, guard.Wild = c.Followed(), c.wild
	if len(c.Errors) > 0 {
		return "", c.Errors
	}
	id, call, err := c.register(d, call, Passage{c.values, slices.Concat(guard.Parts, c.ownParts).Texts()})
	if err != nil {
		return "", annot.Errors{err}
	}
	return guard.Around(at.Package, "", id, exit, call), nil
}
