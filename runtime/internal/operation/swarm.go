package operation

import (
	"math"
	"strconv"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A Swarm draws the calls of one run.
type Swarm struct {
	rng   *mutate.RNG
	tally *Tally
	all   []*Operation
	menu  []*Operation // those that it calls, but for what they need
	queue []Call       // what is left of an example

	salt     uint64  // selects its optional arguments and its names
	optional uint64  // one in so many of those arguments
	load     float64 // the share of its calls that repeat one which has succeeded
}

const (
	repeatOneIn       = 5 // calls is of the operation before
	freshOneIn        = 4 // calls is derived from no earlier one
	exactOneIn        = 2 // derived calls changes no argument
	exactExampleOneIn = 4 // examples is repeated as it is
	variedOneIn       = 4 // calls of the load has one other argument
	favoriteBoost     = 4 // of half of the operations, in the load
	ownOneIn          = 2 // variations is of an argument that the call has
	newNameOneIn      = 4 // names is drawn regardless of earlier calls, or is varied

	// A call varies an example as often as its operation fails, but within these bounds.
	leastExamples, mostExamples = 0.2, 0.6

	// makerBoost is the weight, for the menu, of an operation that makes a resource. Others
	// find its objects by name, which no field says.
	makerBoost = 3

	// One swarm in focusOneIn has mostly operations on one kind of resource, by this weight.
	focusOneIn, focusBoost = 2, 16

	// offMenuWeight is that, in the load, of a call that another swarm has made.
	offMenuWeight = 0.25

	// strangerWeight is that of a rival which has nothing in common with the call before.
	strangerWeight = 0.05

	// relatedBoost is the weight of an operation that has the same arguments as the call before,
	// or takes what that has made.
	relatedBoost = 4
)

// optionalOneIn has the shares of optional arguments that a swarm draws from. Many of them in one
// call are seldom valid.
var optionalOneIn = []uint64{2, 4, 8, 16}

// optionalCounts has the mean numbers of optional arguments that a new call draws from.
var optionalCounts = []float64{0, 0.5, 1, 1, 2, 4}

// loads has the shares of repeated calls that a swarm draws from. Replicas diverge only if the same
// objects are written and changed again and again, while faults come and go.
var loads = []float64{0, 0, 0.5, 0.75, 0.9}

// NewSwarm returns a swarm of some of the operations, of which there is one at least.
func NewSwarm(all []*Operation, r *mutate.RNG, t *Tally) *Swarm {
	w := &Swarm{rng: r, tally: t, all: all, salt: r.Next(), optional: optionalOneIn[r.Intn(len(optionalOneIn))]}
	w.load = loads[r.Intn(len(loads))]
	// The logarithm of the size is uniform. One operation alone is too few of a large API.
	least := math.Cbrt(float64(len(all)))
	size := int(least * math.Pow(float64(len(all)+1)/least, w.rng.Float64()))
	focus := ""
	if r.Intn(focusOneIn) == 0 {
		focus = all[r.Intn(len(all))].Needs
	}
	for len(w.menu) < size && len(w.menu) < len(all) {
		w.menu = append(w.menu, w.pick(all, func(o *Operation) float64 {
			switch {
			case w.has(o):
				return 0
			case o.touches(focus):
				return focusBoost
			case len(o.Makes) > 0:
				return makerBoost
			}
			return 1
		}))
	}
	return w
}

func (w *Swarm) has(o *Operation) bool {
	for _, own := range w.menu {
		if own == o {
			return true
		}
	}
	return false
}

func (w *Swarm) named(name string) *Operation { return Named(w.all, name) }

// pick returns an operation by its weight times a factor, or nil if all of those are 0.
func (w *Swarm) pick(from []*Operation, factor func(*Operation) float64) (chosen *Operation) {
	sum := 0.0
	for _, o := range from {
		if weight := factor(o); weight > 0 {
			weight *= w.tally.weight(o)
			if sum += weight; w.rng.Float64()*sum < weight {
				chosen = o
			}
		}
	}
	return chosen
}

// Next returns the call that follows some others, on a machine. Aim is the machine of the last
// move, which an argument may name.
func (w *Swarm) Next(before []Call, machine, aim string) Call {
	if len(w.queue) > 0 {
		if c := w.dequeue(machine); w.feasible(w.named(c.Name), before).Name == c.Name {
			return c
		}
		w.queue = nil // what it needs has failed
	}
	if c, ok := w.again(before); ok {
		c.Machine = machine
		return c
	}
	from := w.model(before)
	var o *Operation
	if n := len(before); n > 0 && w.rng.Intn(repeatOneIn) == 0 {
		from, o = &before[n-1], w.named(before[n-1].Name)
	}
	if o == nil {
		o = w.pick(w.menu, func(o *Operation) float64 { return 1 + (relatedBoost-1)*w.related(o, from) })
		if w.related(o, from) < 1 && w.enqueue(o, before) {
			return w.dequeue(machine)
		}
	}
	if maker := w.feasible(o, before); maker != o {
		if o = maker; w.enqueue(o, before) {
			return w.dequeue(machine)
		}
	}
	return w.callOf(o, before, from, machine, aim)
}

// Rival returns a call that is to overlap the last of some others: of any operation, and mostly on the
// same objects.
func (w *Swarm) Rival(before []Call, machine string) Call {
	from := &before[len(before)-1]
	delayed := w.named(from.Name)
	o := w.pick(w.all, func(o *Operation) float64 {
		if delayed != nil && o.touches(delayed.Needs) {
			return 1
		}
		return strangerWeight + w.related(o, from)
	})
	return w.callOf(w.feasible(o, before), before, from, machine, machine)
}

// callOf draws the arguments of a call, which are mostly those of an earlier one unless that is nil.
func (w *Swarm) callOf(o *Operation, before []Call, from *Call, machine, aim string) Call {
	args := w.meet(o, w.fresh(o), before)
	if from != nil {
		if args = w.derive(o, args, from, aim); w.rng.Intn(exactOneIn) > 0 {
			args = w.vary(o, args)
		}
	}
	return Call{Name: o.Name, Machine: machine, Args: o.written(args)}
}

// again may return a call that has succeeded in this run, mostly as it was. One that has failed since
// is less likely.
func (w *Swarm) again(before []Call) (c Call, ok bool) {
	if w.load == 0 || w.rng.Float64() >= w.load {
		return c, false
	}
	distinct := map[string]*repeated{}
	var all []*repeated
	for i := range before {
		key := before[i].Name + " " + before[i].Args.String()
		switch r := distinct[key]; {
		case r != nil:
			if before[i].Status != Running {
				r.add(before[i].Status)
			}
		case before[i].Status == Succeeded:
			distinct[key] = &repeated{Call: &before[i]}
			all = append(all, distinct[key])
		}
	}
	sum := 0.0
	for _, r := range all {
		// The run has its favorites, whichever calls it has made.
		weight := r.chance() * float64(1+ijon.HashString(w.salt, r.Name)>>32%2*favoriteBoost)
		if !w.has(w.named(r.Name)) {
			weight *= offMenuWeight
		}
		if sum += weight; w.rng.Float64()*sum < weight {
			c, ok = Call{Name: r.Name, Args: r.Args}, true
		}
	}
	if ok {
		return w.Repeat(c, w.rng.Intn(variedOneIn) == 0)
	}
	return c, false
}

// A repeated is a call, and what has come of its repetitions.
type repeated struct {
	*Call
	count
}

// enqueue may plan a variation of an example for an operation, after those of its calls that the run
// has not made yet. It reports whether it has.
func (w *Swarm) enqueue(o *Operation, before []Call) bool {
	e := w.tally.example(o, w.rng)
	if e == nil || w.rng.Float64() > math.Max(leastExamples, math.Min(mostExamples, 1-w.tally.chance(o))) {
		return false
	}
	var queue []Call
	for i, c := range e {
		last := i == len(e)-1
		c, ok := w.Repeat(c, last && w.rng.Intn(exactExampleOneIn) > 0)
		if !ok {
			return false
		}
		if needs := w.named(c.Name).Needs; needs != "" && !w.made(needs, before) && !w.made(needs, queue) {
			return false
		}
		if last || !hasMade(before, c) {
			queue = append(queue, c)
		}
	}
	w.queue = queue
	return true
}

func (w *Swarm) dequeue(machine string) Call {
	c := w.queue[0]
	w.queue = w.queue[1:]
	return Call{Name: c.Name, Machine: machine, Args: c.Args}
}

// hasMade reports whether one of some calls is the same as another, and has not failed.
func hasMade(calls []Call, c Call) bool {
	for i := range calls {
		if own := &calls[i]; own.Name == c.Name && own.Status != Failed && own.Args.String() == c.Args.String() {
			return true
		}
	}
	return false
}

// Repeat returns a call of another run for this one, with one other argument if it is to vary. It
// reports false if this cluster has no such call.
func (w *Swarm) Repeat(c Call, vary bool) (Call, bool) {
	o := w.named(c.Name)
	if o == nil || !o.accepts(c.Args) {
		return c, false
	}
	if vary {
		c.Args = o.written(w.vary(o, c.Args))
	}
	return c, true
}

// accepts reports whether some arguments are among those that a search draws.
func (o *Operation) accepts(args scenario.Choices) bool {
	for _, given := range args {
		if a := o.Arg(given.Name); a == nil || !a.Has(given.Value) {
			return false
		}
	}
	return true
}

// model returns the call that the next one is derived from, or nil: the latest that has not failed,
// or any other of those.
func (w *Swarm) model(before []Call) (from *Call) {
	if w.rng.Intn(freshOneIn) == 0 {
		return nil
	}
	latest, n := w.rng.Intn(2) == 0, 0
	for i := range before {
		if c := &before[i]; c.Status != Failed {
			if n++; latest || w.rng.Intn(n) == 0 {
				from = c
			}
		}
	}
	return from
}

// related returns how much an operation has to do with a call, from 0 to 1.
func (w *Swarm) related(o *Operation, from *Call) float64 {
	if from == nil {
		return 0
	}
	if maker := w.named(from.Name); maker != nil && contains(maker.Makes, o.Needs) {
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
func (w *Swarm) feasible(o *Operation, before []Call) *Operation {
	for range w.all { // resources may need each other
		if o.Needs == "" || w.made(o.Needs, before) {
			break
		}
		needs := o.Needs
		maker := w.pick(w.all, func(m *Operation) float64 {
			if m.Needs == needs || !contains(m.Makes, needs) {
				return 0
			}
			return w.tally.chance(m) / w.tally.weight(m)
		})
		if maker == nil {
			break
		}
		o = maker
	}
	return o
}

// made reports whether one of some calls has made a resource, or may be about to.
func (w *Swarm) made(resource string, calls []Call) bool {
	for i := range calls {
		if c := &calls[i]; c.Status != Failed {
			if o := w.named(c.Name); o != nil && contains(o.Makes, resource) {
				return true
			}
		}
	}
	return false
}

// uses reports whether the run gives values to an optional argument. It does so for all
// operations that have one of that name.
func (w *Swarm) uses(a *Arg) bool { return ijon.HashString(w.salt, a.Name)>>32%w.optional == 0 }

// fresh draws the arguments of a call.
func (w *Swarm) fresh(o *Operation) (args scenario.Choices) {
	used := 0.0
	for i := range o.Args {
		if a := &o.Args[i]; a.Optional && w.uses(a) {
			used++
		}
	}
	share := optionalCounts[w.rng.Intn(len(optionalCounts))] / (used + 1)
	for i := range o.Args {
		if a := &o.Args[i]; !a.Optional || w.uses(a) && w.rng.Float64() < share*w.tally.harmless(o, a) {
			args = append(args, scenario.Choice{Name: a.Name, Value: w.value(a)})
		}
	}
	return args
}

// value draws one for an argument. Of names the run may keep to one or two, the same for all
// arguments that have these.
func (w *Swarm) value(a *Arg) string {
	n := len(a.Values)
	h := ijon.HashString(^w.salt, a.Values[0]) >> 32
	if few := 1 + int(h%3); few < 3 && few < n && isName(a.Values[0]) {
		return a.Values[(int(h/3%uint64(n))+w.rng.Intn(few))%n]
	}
	return a.Values[w.rng.Intn(n)]
}

// isName reports whether a value may name an object, unlike a number or a duration.
func isName(value string) bool {
	if _, err := strconv.ParseBool(value); err == nil || value == "" {
		return false
	}
	return value[0] != '-' && (value[0] < '0' || value[0] > '9')
}

// meet returns some arguments, most of whose names are now those of calls that have not failed.
func (w *Swarm) meet(o *Operation, args scenario.Choices, before []Call) (met scenario.Choices) {
	for _, own := range args {
		a, n := o.Arg(own.Name), 0
		if isName(own.Value) && w.rng.Intn(newNameOneIn) > 0 {
			for i := range before {
				for _, earlier := range before[i].Args {
					if before[i].Status != Failed && a.Has(earlier.Value) {
						if n++; w.rng.Intn(n) == 0 {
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

// derive aims some arguments at the objects of an earlier call. An argument that both have keeps
// its value, and the others take the names that are left, or that of a machine.
func (w *Swarm) derive(o *Operation, args scenario.Choices, from *Call, machine string) (derived scenario.Choices) {
	var names []string
	for _, given := range from.Args {
		if a := o.Arg(given.Name); a != nil && a.Has(given.Value) {
			derived = append(derived, given)
		} else if isName(given.Value) {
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
				if n++; w.rng.Intn(n) == 0 {
					own.Value = name
				}
			}
		}
		derived = append(derived, own)
	}
	return derived
}

// vary changes one argument, or removes an optional one. That is one that the call has, as an update
// would, or any: then it prefers the run's optional arguments, and values that have not worked yet. It
// seldom changes the name of an object.
func (w *Swarm) vary(o *Operation, args scenario.Choices) scenario.Choices {
	const unused, removal = 0.25, 0.1 // weights
	own := w.rng.Intn(ownOneIn) == 0
	var chosen *Arg
	value, sum := -1, 0.0
	offer := func(a *Arg, v int, weight float64) {
		if sum += weight; w.rng.Float64()*sum < weight {
			chosen, value = a, v
		}
	}
	for i := range o.Args {
		a, weight := &o.Args[i], 1.0
		old, given := args.Lookup(a.Name)
		switch {
		case own && !given, !a.Optional && isName(a.Values[0]) && w.rng.Intn(newNameOneIn) > 0:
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
		if !own {
			weight *= w.tally.untried(o, a, a.Values[v])
		}
		if !given || a.Values[v] != old {
			offer(a, v, weight)
		}
	}
	if chosen == nil {
		return args
	}
	if args = args.Without(chosen.Name); value < 0 {
		return args
	}
	return append(args, scenario.Choice{Name: chosen.Name, Value: chosen.Values[value]})
}

// written returns some arguments in the order of their declaration, as far as a step has room.
func (o *Operation) written(args scenario.Choices) (sorted scenario.Choices) {
	for i := range o.Args {
		if value, ok := args.Lookup(o.Args[i].Name); ok {
			if more := append(sorted, scenario.Choice{Name: o.Args[i].Name, Value: value}); Size(more) <= MaxArgs {
				sorted = more
			}
		}
	}
	return sorted
}
