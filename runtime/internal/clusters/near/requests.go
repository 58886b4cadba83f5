//go:build go1.27

package near

import (
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// addRequests lists the edits that add a request before step i.
func (n *Neighborhood) addRequests(i int) {
	for _, o := range n.callable(i) {
		a, weight := n.requestLike(o, i), n.requestWeight(o, i)
		if len(o.Makes) > 0 && n.isMade(o.Makes[0], i) {
			weight /= 2
		}
		n.insert(addedRequest, weight, i, n.timed(i, gap, a))
		n.insert(addedRequest, weight/2, i, n.timed(i, 100*time.Millisecond, a)) // the request before may be slow
		n.insert(addedRequest, weight/8, i, n.timed(i, 500*time.Millisecond, a))
		n.varyRequest(a, func(factor float64, a scenario.Action) { n.insert(addedRequest, weight*factor, i, n.timed(i, gap, a)) })
	}
}

// addEverywhere lists the edits that add one request after each step. One run then tries it in all places.
func (n *Neighborhood) addEverywhere() {
	const factor = 2
	steps := n.base.Steps
	if len(steps) < 2 || len(steps) > 16 {
		return
	}
	for _, o := range n.callable(len(steps)) {
		add := func(weight float64, a scenario.Action) {
			e := Edit{Kind: addedRequest, weight: factor * weight * n.requestWeight(o, len(steps)), to: len(steps)}
			for i, step := range steps {
				e.with = append(e.with, step)
				if i+1 >= len(n.survey.Acted) || steps[i+1].When == nil { // or else its trigger might pass meanwhile
					e.with = append(e.with, n.timed(i+1, gap, a))
				}
			}
			n.add(e, "between the steps and after the last, add %q", a)
		}
		a := n.requestLike(o, 0)
		add(1, a)
		n.varyRequest(a, add)
	}
}

// callable returns the operations that a new step may call before step i.
func (n *Neighborhood) callable(i int) []*operation.Operation {
	if slices.ContainsFunc(n.base.Steps[:i], func(s scenario.Step) bool { return s.Verb == scenario.View }) {
		return nil
	}
	return n.cluster.Operations
}

// operationOf returns the operation that an action calls, or nil if it calls none that a search may call.
func (n *Neighborhood) operationOf(a *scenario.Action) *operation.Operation {
	if a.Verb != scenario.Do {
		return nil
	}
	return operation.Named(n.cluster.Operations, a.Name)
}

// isMade reports whether a step before step i makes a kind of resource.
func (n *Neighborhood) isMade(resource string, i int) bool {
	return slices.ContainsFunc(n.base.Steps[:i], func(s scenario.Step) bool {
		o := n.operationOf(&s.Action)
		return o != nil && slices.Contains(o.Makes, resource)
	})
}

// requestWeight returns the weight of a new request before step i.
func (n *Neighborhood) requestWeight(o *operation.Operation, i int) float64 {
	const called, lacking, wanted = 0.7, 0.02, 4
	weight := n.shareOf(slices.Index(n.cluster.Operations, o))
	for k := range n.base.Steps {
		switch other := n.operationOf(&n.base.Steps[k].Action); {
		case other == o:
			weight = max(weight, called)
		case other != nil && k >= i && slices.Contains(o.Makes, other.Needs) && !n.isMade(other.Needs, k):
			weight = wanted
		}
	}
	if o.Needs != "" && !o.Background && !n.isMade(o.Needs, i) {
		return weight * lacking
	}
	return weight
}

// requestLike returns a request that has the machine and the values of the requests nearest to step i, as far as they
// fit.
func (n *Neighborhood) requestLike(o *operation.Operation, i int) scenario.Action {
	a := scenario.Action{Verb: scenario.Do, Name: o.Name, For: scenario.Open}
	for distance := 1; distance <= len(n.base.Steps); distance++ {
		for _, k := range []int{i - distance, i + distance - 1} {
			if 0 <= k && k < len(n.base.Steps) && n.base.Steps[k].Verb == scenario.Do {
				imitate(&a, o, &n.base.Steps[k].Action)
			}
		}
	}
	if a.Target.Kind == scenario.None {
		a.Target = scenario.Machines(n.cluster.Machines[0])
	}
	a.Args = o.Written(a.Args)
	n.cluster.Restrict(&a, 0)
	return a
}

// imitate gives a request of an operation the machine and the required arguments of a model, unless it has them.
func imitate(a *scenario.Action, o *operation.Operation, model *scenario.Action) {
	if a.Target.Kind == scenario.None && model.Target.Kind == scenario.Named {
		a.Target = model.Target
	}
	for _, given := range model.Args {
		_, has := a.Args.Lookup(given.Name)
		if arg := o.Arg(given.Name); !has && arg != nil && !arg.Optional && arg.Draws(given.Value) {
			a.Args = append(a.Args, given)
		}
	}
}

// varyRequest calls a function with each request that differs in its machine or in one argument, and a factor for its
// weight.
func (n *Neighborhood) varyRequest(a scenario.Action, add func(factor float64, a scenario.Action)) {
	o := n.operationOf(&a)
	if o == nil {
		return
	}
	for _, name := range n.cluster.Machines {
		if other := a; o.IsFor(name) {
			other.Target = scenario.Machines(name)
			add(0.4/float64(1+2*len(o.Args)), other) // without arguments, the machine is what it is about
		}
	}
	for k := range o.Args {
		arg, other := &o.Args[k], a
		factor := 0.8 / math.Sqrt(float64(len(o.Args)*len(arg.Values)))
		old, given := o.Complete(a.Args).Lookup(arg.Name)
		if given && arg.Optional {
			other.Args = a.Args.Without(arg.Name)
			add(factor, other)
		}
		for v, value := range arg.Values {
			if !given || value != old {
				other.Args = o.Written(append(a.Args.Without(arg.Name), scenario.Choice{Name: arg.Name, Value: value}))
				add(factor*n.valueWeight(o, arg, v), other)
			}
		}
	}
}

// valueWeight returns the factor for a value of an argument. An object that the scenario does not name is unlikely
// to matter, and mostly not there.
func (n *Neighborhood) valueWeight(o *operation.Operation, arg *operation.Arg, v int) float64 {
	for i := range n.base.Steps {
		for _, given := range n.base.Steps[i].Args {
			if given.Value == arg.Values[v] {
				return 1.5
			}
		}
	}
	weight := 4 / float64(3+v)
	if arg == &o.Args[0] && !arg.Optional && o.Needs != "" {
		return weight / 8
	}
	return weight
}
