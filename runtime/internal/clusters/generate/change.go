//go:build go1.27

package generate

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file says which changes a run has made, and which of them were still there for its checks.

// A change is a request with one value of one argument, or an update that leaves out or replaces an optional
// argument of its resource. An operation also has a change without an argument, which each of its requests makes.
type change struct {
	*feature.Row
	arg    *operation.Arg
	value  string
	effort *effort
	after  *change // that has to hold before, or nil
	lifts  bool    // it leaves out the argument
}

// The columns of a change say what has come between it and the checks.
const (
	noRestart     = "no restart"
	acrossRestart = "a restart"
	acrossAbsence = "an absence"
)

// restartViews are the changes between views that restart every server.
const restartViews = view.Rolling | view.Stop | view.Kill | view.PowerCut

// addChanges gives an operation its changes.
func (g *Generator) addChanges(o *op, v *variant) {
	add := func(name string, c change) {
		c.Row = g.lists[Changes].Row(o.Name + name)
		c.effort = g.effortFor(o, c.arg)
		c.effort.changes += oneIf(len(c.Bins) == 0)
		for _, column := range v.across {
			c.Bin(column)
		}
		o.changes = append(o.changes, &c)
	}
	add("", change{})
	for i := range o.Args {
		a := &o.Args[i]
		if a == o.objectArg {
			continue
		}
		for _, value := range a.Values {
			add(" "+argumentColumn(a.Name, value), change{arg: a, value: value})
		}
		if !a.Optional || !o.updates(a, v.Operations) {
			continue
		}
		add(" without "+a.Name, change{arg: a, lifts: true})
		for i := 0; i < 2 && len(a.Values) > 1; i++ { // one replacement in each direction
			from, to := a.Values[i], a.Values[1-i]
			add(" "+argumentColumn(a.Name, to)+" after "+from, change{arg: a, value: to, after: &change{arg: a, value: from}})
		}
	}
}

// columnsOfChanges returns those that the faults of a variant allow.
func (v *variant) columnsOfChanges() []string {
	columns := []string{noRestart}
	if v.Changes()&restartViews != 0 {
		columns = append(columns, acrossRestart)
	}
	if len(v.Machines) > 1 && slices.ContainsFunc(v.ways, func(w *way) bool { return isAway(w) > 0 }) {
		columns = append(columns, acrossAbsence)
	}
	return columns
}

// subject returns the resource that an operation makes, or else the one that it needs, or "".
func (o *op) subject() string {
	if len(o.Makes) > 0 {
		return o.Makes[0]
	}
	return o.resource
}

// updates reports whether an argument is one with which another operation makes the operation's subject.
func (o *op) updates(a *operation.Arg, all []*operation.Operation) bool {
	return !o.namesObject(a) && slices.ContainsFunc(all, func(maker *operation.Operation) bool {
		return maker != o.Operation && len(maker.Makes) > 0 && maker.Makes[0] == o.subject() && maker.Arg(a.Name) != nil && o.resembles(maker)
	})
}

// namesIn returns the values of those arguments that name objects.
func (o *op) namesIn(args scenario.Choices) (names string) {
	for _, given := range args {
		if a := o.Arg(given.Name); a != nil && !a.Optional && o.namesObject(a) {
			names += given.Value + " "
		}
	}
	return names
}

// configures reports whether a request has made or updated a resource, whose settings are then its arguments.
func (c *request) configures() bool {
	return c.Status == operation.Succeeded && (len(c.Makes) > 0 || c.updated != nil)
}

// configured returns the requests that have made or updated the resources of an object, the latest first.
func (l *requestLog) configured(object int) (all []*request) {
	history(l.all, object, func(c *request) bool {
		if c.configures() {
			all = append(all, c)
		}
		return true
	})
	return all
}

// updateOf returns the first of some requests whose resource the operation would update, or nil. An update has most
// of the arguments of such a request.
func (o *op) updateOf(configured []*request) *request {
	for _, c := range configured {
		if c.subject() == o.subject() && o.resembles(c.Operation) {
			return c
		}
	}
	return nil
}

// resembles reports whether two operations have most of their arguments in common, and more than a name.
func (o *op) resembles(other *operation.Operation) bool {
	alike, known := o.alike[other]
	if !known {
		common := 0
		for i := range o.Args {
			common += int(oneIf(other.Arg(o.Args[i].Name) != nil))
		}
		alike = common > 1 && 3*common > len(o.Args)+len(other.Args)
		o.alike[other] = alike
	}
	return alike
}

// holdsIn reports whether some arguments are as the change leaves them.
func (c *change) holdsIn(args scenario.Choices) bool {
	if c.arg == nil {
		return true
	}
	value, given := args.Lookup(c.arg.Name)
	return given != c.lifts && value == c.value
}

// changesAfter reports whether the change makes a difference to the resource of an earlier request, which may be nil.
func (c *change) changesAfter(updated *request) bool {
	if updated == nil {
		return !c.lifts && c.after == nil
	}
	return c.arg == nil || !c.holdsIn(updated.args) && (c.after == nil || c.after.holdsIn(updated.args))
}

// acted reports whether a request may have changed state. One that has failed may, if a server has written for it.
func (r *runState) acted(c *request) bool {
	return r.changes(c.method) && (c.Status == operation.Succeeded || r.at.Result(c.step).Wrote)
}

// erases reports whether a later request may hide what an earlier one has done. The settings of a resource last
// until the next update, which may store them all again. Any other write lasts until the next one with the same names.
func (later *request) erases(earlier *request) bool {
	if later.object != earlier.object || !later.meets(earlier.op) {
		return false
	}
	return later.removes() || later.names == earlier.names && later.names != "" && (later.updated != nil || !earlier.configures())
}

// eachChange calls a function with each change that a request of the run has made, beyond those of its prefix.
// Kept says that no later request has erased it.
func (cl *caseLog) eachChange(visit func(made *request, c *change, kept bool)) {
	for i, made := range cl.requests.all {
		if made.step < cl.prefix || !cl.acted(made) {
			continue
		}
		kept := !slices.ContainsFunc(cl.requests.all[i+1:], func(later *request) bool { return later.erases(made) && cl.acted(later) })
		for _, c := range made.changes {
			if c.holdsIn(made.args) && c.changesAfter(made.updated) {
				visit(made, c, kept)
			}
		}
	}
}

// countChanges counts the changes of a run that is over, each of them once. Only one that was kept counts
// as tried across a restart.
func (cl *caseLog) countChanges(checked bool, situationsOf func(*request) situationSet) {
	hits := map[*feature.Bin]bool{}
	cl.eachChange(func(made *request, c *change, kept bool) {
		try := func(column string, tried, hit bool) {
			if b := c.Find(column); b != nil && tried {
				hits[b] = hits[b] || hit && kept && checked
			}
		}
		if made.aim == c && !kept { // that is no fault of the change
			for _, b := range c.Bins {
				b.Pending = false
			}
		}
		in := situationsOf(made)
		try(noRestart, true, !in[restartAfter])
		try(acrossRestart, kept, cl.at.Viewed&restartViews != 0 || !cl.Views && in[restartAfter])
		try(acrossAbsence, in[replicaAway], true)
	})
	for b, hit := range hits {
		b.Count(hit)
	}
}
