//go:build go1.27

package schedule

import (
	"math"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file says which call an event of a schedule stands for. It is part of the format: each number that it
// draws, in this order, decides what stored inputs mean.

// A swarm draws the requests of one schedule. It keeps to a few operations, optional arguments and names, and
// derives most requests from an earlier one.
type swarm struct {
	rng  *mutate.RNG
	all  []*operation.Operation
	menu []*operation.Operation // those that it calls, but for what they need

	salt     uint64 // selects its optional arguments and its names
	optional uint64 // one in so many of those arguments
	skips    bool   // it draws a further number before each request, which nothing uses
}

// A request is an operation with its arguments.
type request struct {
	Name string
	Args scenario.Choices
}

const (
	repeatOneIn  = 5 // One request in so many is of the operation before.
	freshOneIn   = 4 // One request in so many is derived from no earlier one.
	exactOneIn   = 2 // One derived request in so many changes no argument.
	ownOneIn     = 2 // One variation in so many is of an argument that the request has.
	newNameOneIn = 4 // One name in so many is drawn regardless of earlier requests, or is varied.

	// One swarm in focusOneIn has mostly operations on one kind of resource, by this weight.
	focusOneIn, focusBoost = 2, 16

	makerBoost       = 3    // of an operation that makes a resource, for the menu
	relatedBoost     = 4    // of one that has the arguments of the request before, or takes what that has made
	backgroundWeight = 0.25 // of one that clients call all the time
)

// The shares of optional arguments that a swarm draws from, and the mean numbers of them in a new request.
var (
	optionalOneIn  = []uint64{2, 4, 8, 16}
	optionalCounts = []float64{0, 0.5, 1, 1, 2, 4}
)

func weightOf(o *operation.Operation) float64 {
	if o.Background {
		return o.Weight * backgroundWeight
	}
	return o.Weight
}

func makes(o *operation.Operation, resource string) bool {
	return slices.Contains(o.Makes, resource)
}

// newSwarm returns a swarm of some of the operations, of which there is one at least.
func newSwarm(all []*operation.Operation, r *mutate.RNG) *swarm {
	w := &swarm{rng: r, all: all, salt: r.Next(), optional: optionalOneIn[r.Intn(len(optionalOneIn))]}
	w.skips = r.Intn(5) > 1
	// The logarithm of the size is uniform. One operation alone is too few of a large API.
	least := math.Cbrt(float64(len(all)))
	size := int(least * math.Pow(float64(len(all)+1)/least, w.rng.Float64()))
	focus := ""
	if r.Intn(focusOneIn) == 0 {
		focus = all[r.Intn(len(all))].Needs
	}
	for len(w.menu) < size && len(w.menu) < len(all) {
		w.menu = append(w.menu, w.pick(all, func(o *operation.Operation) float64 {
			switch {
			case slices.Contains(w.menu, o):
				return 0
			case focus != "" && (o.Needs == focus || makes(o, focus)):
				return focusBoost
			case len(o.Makes) > 0:
				return makerBoost
			}
			return 1
		}))
	}
	return w
}

func (w *swarm) named(name string) *operation.Operation { return operation.Named(w.all, name) }

// pick returns an operation by its weight times a factor, or nil if all of those are 0.
func (w *swarm) pick(from []*operation.Operation, factor func(*operation.Operation) float64) (chosen *operation.Operation) {
	sum := 0.0
	for _, o := range from {
		if weight := factor(o); weight > 0 {
			weight *= weightOf(o)
			sum += weight
			if w.rng.Float64()*sum < weight {
				chosen = o
			}
		}
	}
	return chosen
}

// next returns the request that follows some others. Aim is the machine of the last action, which an argument
// may name.
func (w *swarm) next(before []request, aim string) request {
	if w.skips {
		w.rng.Float64()
	}
	from := w.model(before)
	var o *operation.Operation
	if n := len(before); n > 0 && w.rng.Intn(repeatOneIn) == 0 {
		from, o = &before[n-1], w.named(before[n-1].Name)
	} else {
		o = w.pick(w.menu, func(o *operation.Operation) float64 { return 1 + (relatedBoost-1)*w.related(o, from) })
	}
	o = w.feasible(o, before)
	args := w.meet(o, w.fresh(o), before)
	if from != nil {
		args = w.derive(o, args, from, aim)
		if w.rng.Intn(exactOneIn) > 0 {
			args = w.vary(o, args)
		}
	}
	return request{o.Name, o.Written(args)}
}

// model returns the request that the next one is derived from, or nil: the latest, or any other.
func (w *swarm) model(before []request) (from *request) {
	if w.rng.Intn(freshOneIn) == 0 {
		return nil
	}
	latest := w.rng.Intn(2) == 0
	for i := range before {
		if latest || w.rng.Intn(i+1) == 0 {
			from = &before[i]
		}
	}
	return from
}

// related returns how much an operation has to do with a request, from 0 to 1.
func (w *swarm) related(o *operation.Operation, from *request) float64 {
	if from == nil {
		return 0
	}
	if maker := w.named(from.Name); maker != nil && makes(maker, o.Needs) {
		return 1
	}
	shared := 0
	for _, given := range from.Args {
		if o.Arg(given.Name) != nil {
			shared++
		}
	}
	return float64(shared) / math.Max(1, float64(len(from.Args)))
}

// feasible returns an operation, or else one that comes closer to making what that needs.
func (w *swarm) feasible(o *operation.Operation, before []request) *operation.Operation {
	for range w.all { // resources may need each other
		if o.Needs == "" || w.made(o.Needs, before) {
			break
		}
		needs := o.Needs
		maker := w.pick(w.all, func(m *operation.Operation) float64 {
			if m.Needs == needs || !makes(m, needs) {
				return 0
			}
			return 0.5 / weightOf(m)
		})
		if maker == nil {
			break
		}
		o = maker
	}
	return o
}

// made reports whether one of some requests makes a resource.
func (w *swarm) made(resource string, requests []request) bool {
	return slices.ContainsFunc(requests, func(c request) bool { return makes(w.named(c.Name), resource) })
}

// uses reports whether the run gives values to an optional argument. It does so for all
// operations that have one of that name.
func (w *swarm) uses(a *operation.Arg) bool {
	return probe.HashString(w.salt, a.Name)>>32%w.optional == 0
}

// fresh draws the arguments of a request.
func (w *swarm) fresh(o *operation.Operation) (args scenario.Choices) {
	used := 0.0
	for i := range o.Args {
		if a := &o.Args[i]; a.Optional && w.uses(a) {
			used++
		}
	}
	share := optionalCounts[w.rng.Intn(len(optionalCounts))] / (used + 1)
	for i := range o.Args {
		if a := &o.Args[i]; !a.Optional || w.uses(a) && w.rng.Float64() < share {
			args = append(args, scenario.Choice{Name: a.Name, Value: w.value(a)})
		}
	}
	return args
}

// value draws one for an argument. Of names the run may keep to one or two, the same for all
// arguments that have these.
func (w *swarm) value(a *operation.Arg) string {
	n := len(a.Values)
	h := probe.HashString(^w.salt, a.Values[0]) >> 32
	if few := 1 + int(h%3); few < 3 && few < n && operation.IsName(a.Values[0]) {
		return a.Values[(int(h/3%uint64(n))+w.rng.Intn(few))%n]
	}
	return a.Values[w.rng.Intn(n)]
}

// meet returns some arguments, most of whose names are now those of earlier requests.
func (w *swarm) meet(o *operation.Operation, args scenario.Choices, before []request) (met scenario.Choices) {
	for _, own := range args {
		a, n := o.Arg(own.Name), 0
		if operation.IsName(own.Value) && w.rng.Intn(newNameOneIn) > 0 {
			for i := range before {
				for _, earlier := range before[i].Args {
					if a.Has(earlier.Value) {
						n++
						if w.rng.Intn(n) == 0 {
							own.Value = earlier.Value
						}
					}
				}
			}
		}
		met = append(met, own)
	}
	return met
}

// derive aims some arguments at the objects of an earlier request. An argument that both have keeps
// its value, and the others take the names that are left, or that of a machine.
func (w *swarm) derive(o *operation.Operation, args scenario.Choices, from *request, machine string) (derived scenario.Choices) {
	var names []string
	for _, given := range from.Args {
		if a := o.Arg(given.Name); a != nil && a.Has(given.Value) {
			derived = append(derived, given)
		} else if operation.IsName(given.Value) {
			names = append(names, given.Value)
		}
	}
	for _, own := range args {
		if _, taken := derived.Lookup(own.Name); taken || o.Name == from.Name {
			continue
		}
		a, n := o.Arg(own.Name), 0
		for _, name := range append(names, machine) {
			if a.Has(name) {
				n++
				if w.rng.Intn(n) == 0 {
					own.Value = name
				}
			}
		}
		derived = append(derived, own)
	}
	return derived
}

// vary changes one argument, or removes an optional one. That is one that the request has, as an update
// would, or any: then it prefers the run's optional arguments. It
// seldom changes the name of an object.
func (w *swarm) vary(o *operation.Operation, args scenario.Choices) scenario.Choices {
	const unused, removal = 0.25, 0.1 // weights
	own := w.rng.Intn(ownOneIn) == 0
	var chosen *operation.Arg
	value, sum := -1, 0.0
	offer := func(a *operation.Arg, v int, weight float64) {
		sum += weight
		if w.rng.Float64()*sum < weight {
			chosen, value = a, v
		}
	}
	for i := range o.Args {
		a, weight := &o.Args[i], 1.0
		old, given := args.Lookup(a.Name)
		switch {
		case own && !given, !a.Optional && operation.IsName(a.Values[0]) && w.rng.Intn(newNameOneIn) > 0:
			continue
		case a.Optional && given:
			offer(a, -1, removal)
		case a.Optional && !w.uses(a):
			weight = unused
		}
		v := w.rng.Intn(len(a.Values))
		if given && a.Values[v] == old {
			v = (v + 1) % len(a.Values)
		}
		if !given || a.Values[v] != old {
			offer(a, v, weight)
		}
	}
	if chosen == nil {
		return args
	}
	args = args.Without(chosen.Name)
	if value < 0 {
		return args
	}
	return append(args, scenario.Choice{Name: chosen.Name, Value: chosen.Values[value]})
}
