//go:build go1.26

package generate

import (
	"math/bits"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/feature"
	"github.com/ijongo/ijongo/runtime/internal/monitor"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A call is a step that calls an operation.
type call struct {
	*op
	args    scenario.Choices
	object  int // see op.objectOf
	machine int
	step    int

	updated *call  // the call that had made or updated its resource before, if it updates that
	names   string // the values of its arguments that name objects

	operation.Status
	failure  string           // the class of its error
	late     bool             // it had not returned by the next step
	prepared bool             // the calls of its recipe have come before it
	aim      *change          // for which the sweep has made it, or nil
	topics   []*feature.Topic // the written ones that its request has visited
}

// isPlain reports whether the call has only required arguments.
func (c *call) isPlain() bool {
	for _, given := range c.args {
		if a := c.Arg(given.Name); a == nil || a.Optional {
			return false
		}
	}
	return true
}

// A callLog is the calls of a run.
type callLog struct {
	all      []*call
	byStep   [scenario.MaxSteps]*call
	returned int    // all calls before this index have returned
	focus    int    // the object that the scene works on
	used     uint64 // the objects that calls have named, a bit for each

	renamed [maxObjects + 1]string // the rare name that an object has in this run, or ""
}

func (l *callLog) last() *call {
	if len(l.all) == 0 {
		return nil
	}
	return l.all[len(l.all)-1]
}

// uses reports whether a call has named an object.
func (l *callLog) uses(object int) bool { return l.used>>uint(object)&1 != 0 }

// history calls a function with the calls on an object, from the latest back to the one that has removed
// the object, until the function returns false.
func history(calls []*call, object int, visit func(*call) bool) {
	for i := len(calls) - 1; i >= 0; i-- {
		c := calls[i]
		if c.object == object && (c.Status == operation.Succeeded && c.removes || !visit(c)) {
			return
		}
	}
}

// latestOn returns the latest call on an object that has some property, or nil.
func (l *callLog) latestOn(object int, has func(*call) bool) (found *call) {
	history(l.all, object, func(c *call) bool {
		if has(c) {
			found = c
		}
		return found == nil
	})
	return found
}

// made reports whether a call on an object has made a resource, or is about to. The resource "" is any.
func (l *callLog) made(object int, resource string) bool {
	return l.latestOn(object, func(c *call) bool { return c.Status != operation.Failed && c.makes(resource) }) != nil
}

// noteCall adds the call of a step to the log, if it has one.
func (r *run) noteCall(step int) {
	s := &r.s.Steps[step]
	o := r.variant.named[s.Name]
	if s.Verb != scenario.Do || o == nil {
		return
	}
	c := &call{op: o, args: s.Args, object: o.objectOf(s.Args, r.calls.focus), machine: r.at.It, step: step}
	for object, name := range r.calls.renamed {
		if c.object == maxObjects && name != "" && name == o.objectName(s.Args) {
			c.object = object
		}
	}
	if free := bits.TrailingZeros64(^r.calls.used); c.object == maxObjects && step < r.prefix && free < r.objects {
		c.object, r.calls.renamed[free] = free, o.objectName(s.Args) // the run of the prefix has renamed it
	}
	if len(s.Target.Names) > 0 {
		c.machine = r.indexOf(s.Target.Names[0])
	}
	if step < r.prefix {
		r.calls.focus = c.object
	}
	c.updated, c.names = o.updateOf(r.calls.configured(c.object)), o.namesIn(c.args)
	r.calls.all, r.calls.byStep[step] = append(r.calls.all, c), c
	r.calls.used |= 1 << uint(c.object)
	r.faults.latest = 1 + c.machine
}

func (v *variant) indexOf(machine string) int {
	return slices.Index(v.Machines, machine)
}

// noteResults takes the results of the calls that have returned before a point.
func (r *run) noteResults(at feature.Point) {
	l := &r.calls
	for _, c := range l.all[l.returned:] {
		if c.Status != operation.Running {
			continue
		}
		result := r.at.Result(c.step)
		c.Status, c.late = result.Status, c.late || result.Status == operation.Running
		switch {
		case c.Status == operation.Succeeded:
			if r.faults.undisturbedSince(r.at.Times[c.step]) || c.usualTime > result.Took {
				c.noteLatency(result.Took)
				c.cost.add(result.Cost)
			}
			r.Table.NoteResult(c.Name, at)
		case c.Status == operation.Failed:
			class, ok := c.noteError(result.Error())
			c.failure = class
			if ok && !c.late {
				r.Table.NoteResult(c.Name+": "+class, at)
			}
			if ok && c.isPlain() {
				r.plainErrors[class] = true
			}
		}
	}
	for l.returned < len(l.all) && l.all[l.returned].Status != operation.Running {
		l.returned++
	}
}

// creditSite notes that the request of a step has been the first to visit a site.
func (r *run) creditSite(request int, site *feature.Feature) {
	if c := r.calls.byStep[request-1]; c != nil {
		r.owners[site] = c.declared // c.op would keep each variant in memory
	}
}

// callNext makes the next call of the swarm, after the calls that it needs. An object that it removes is mostly
// made again at once.
func (r *run) callNext() {
	o := r.swarm.next()
	object := r.objectFor(o)
	prepared := r.prepare(o, object, 0)
	maker := r.calls.latestOn(object, func(c *call) bool { return c.Status == operation.Succeeded && c.isRoot() && r.changes(c.method) })
	c := r.call(o, r.argumentsFor(o, object))
	if c == nil {
		return
	}
	c.prepared = prepared
	if c.Status == operation.Succeeded && o.removes && maker != nil && !r.oneIn(3) {
		r.call(maker.op, r.argumentsFor(maker.op, object))
	}
}

// objectFor returns the object of the next call of an operation. That is mostly the one of the scene. An
// earlier scene may have left evidence on another one, so that is not removed.
func (r *run) objectFor(o *op) int {
	focus := r.calls.focus
	if r.objects < 2 || o.objectArg == nil || o.removes {
		return focus
	}
	other := (focus + 1 + r.RNG.Intn(r.objects-1)) % r.objects
	if o.isRoot() && r.calls.made(focus, o.Makes[0]) && !r.calls.made(other, o.Makes[0]) && !r.oneIn(3) || r.oneIn(8) {
		return other
	}
	return focus
}

// maxDepth bounds a series of resources of which each needs the next.
const maxDepth = 3

// prepare makes the calls that an operation needs on an object, as far as the run has not made them. It
// reports whether those were all that the operation's recipe has.
func (r *run) prepare(o *op, object, depth int) (complete bool) {
	failed := r.calls.latestOn(object, func(c *call) bool { return c.method == o.method })
	if failed != nil && failed.Status != operation.Failed {
		failed = nil
	}
	complete = r.uses(recipesRule)
	for i := 0; i < len(o.recipe.calls) && r.uses(recipesRule); i++ {
		p := &o.recipe.calls[i]
		needed, at := r.variant.named[p.name], o.recipe.objectFor(p, object)
		if needed == nil || r.hasCalled(needed, at, failed) {
			continue
		}
		// A call that is left out may turn out to be needless, and the recipe is then shorter.
		if (i > 0 || len(o.recipe.calls) > shortRecipe) && r.RNG.Float64() < o.recipe.doubt() {
			complete = false
			continue
		}
		args := r.derive(needed, needed.withObjects(p.args, o.recipe.object, object), at)
		if r.RNG.Float64() < o.freedom() {
			args, complete = r.argumentsFor(needed, at), false
		}
		r.call(needed, args)
	}
	// An operation that needs nothing may still find its object by a name, which no field says.
	mayNeed := o.Needs != "" || o.succeeded == 0 && len(o.Makes) == 0
	made := r.calls.latestOn(object, func(c *call) bool { return c.Status != operation.Failed && c.mayMakeFor(o) })
	if mayNeed && made == nil && depth < maxDepth {
		if maker := r.makerFor(o); maker != nil {
			r.prepare(maker, object, depth+1)
			r.call(maker, r.argumentsFor(maker, object))
		}
	}
	return complete
}

// hasCalled reports whether a call of an operation on an object has not failed. If the call that needs it
// has failed, only later calls count, unless they make a resource.
func (r *run) hasCalled(o *op, object int, failed *call) bool {
	if len(o.Makes) > 0 && r.calls.made(object, o.Makes[0]) {
		return true
	}
	c := r.calls.latestOn(object, func(c *call) bool { return c.method == o.method && c.Status != operation.Failed })
	return c != nil && (failed == nil || c.step > failed.step)
}

// makerFor draws an operation that makes what another one needs, or may need. It returns nil if there is none.
func (r *run) makerFor(user *op) *op {
	return r.pickOp(r.ops, func(_ int, o *op) float64 { return oneIf(o.mayMakeFor(user)) * o.Weight * r.chance(o) })
}

// call makes a call, and plays until the next step. It returns nil if the run cannot go on.
func (r *run) call(o *op, args scenario.Choices) *call {
	if !r.going() {
		return nil
	}
	const overlapOneIn, pauseOneIn = 16, 64
	wait := r.pace.Time(r.RNG)
	switch {
	case r.oneIn(pauseOneIn): // for what servers do later, by a ticker or a sleep
		wait = r.between(200*time.Millisecond, 3*time.Second)
	case !r.oneIn(overlapOneIn):
		wait += o.latency()
	}
	return r.callFor(o, args, wait)
}

// callFor is like call, with some time until the next step.
func (r *run) callFor(o *op, args scenario.Choices, wait time.Duration) *call {
	step := len(r.s.Steps) - 1
	r.act(r.callOf(o, args, r.callee(o)), wait)
	return r.calls.byStep[step]
}

// rivalCall makes a call at a state, or while goroutines are delayed at some features. It is on the object
// of the call before, and needs no other call. It returns the wanted feature that has claimed the next step, or nil.
func (r *run) rivalCall(during []*feature.Feature, o *op, machine int, wait time.Duration, w monitor.Wants) *feature.Feature {
	object, step := r.calls.focus, len(r.s.Steps)-1
	if c := r.calls.last(); c != nil {
		object = c.object
	}
	claimant := r.await(r.callOf(o, r.argumentsFor(o, object), machine), wait, w)
	if c := r.calls.byStep[step]; c != nil {
		for _, f := range during {
			if f.Kind == feature.Gap {
				r.attempt(f.Cases.Find(o.Name), c)
			} else if f.Actions != nil {
				r.attempt(f.Actions.Bin(callPrefix+o.Name), c)
			}
		}
	}
	return claimant
}

// callOf returns the action of a call. It is on another machine if the operation is not for that one.
func (r *run) callOf(o *op, args scenario.Choices, machine int) scenario.Action {
	if !o.IsServedBy(r.Machines[machine]) {
		if server := r.indexOf(o.Servers[r.RNG.Intn(len(o.Servers))]); server >= 0 {
			machine = server
		}
	}
	a := scenario.Action{Verb: scenario.Do, Name: o.Name, Args: o.Written(args), Target: r.machine(machine), For: scenario.Open}
	r.Restrict(&a, machine)
	return a
}

// callee returns the machine of a call. That is mostly the one of the latest call that has succeeded, since
// some operations work only on a leader or where their object is. It is seldom one that is away.
func (r *run) callee(o *op) int {
	machine, away := r.RNG.Intn(len(r.Machines)), r.faults.away(r.at.Now)|r.at.Off
	if c := r.calls.last(); c != nil && c.Status == operation.Succeeded && c.machine >= 0 && !r.oneIn(4) {
		machine = c.machine
	}
	for n := 0; n < maxRedraws && away>>uint(machine)&1 != 0 && !r.oneIn(16); n++ {
		machine = r.RNG.Intn(len(r.Machines))
	}
	return machine
}

// usualLatency returns about how long a call of the swarm takes.
func (r *run) usualLatency() (sum time.Duration) {
	if r.swarm == nil {
		return 0
	}
	for _, o := range r.swarm.ops {
		sum += o.latency()
	}
	return sum / time.Duration(len(r.swarm.ops))
}

// variedCall returns a call with another argument, or on another machine.
func (r *run) variedCall(a scenario.Action) scenario.Action {
	switch o := r.variant.named[a.Name]; {
	case o == nil:
	case len(o.Args) < 2 && o.objectArg != nil || len(o.Args) == 0 || r.oneIn(6):
		a = r.callOf(o, a.Args, r.RNG.Intn(len(r.Machines)))
	default:
		a.Args = o.Written(r.vary(o, a.Args))
	}
	return a
}

func withoutDigits(text string) string {
	return strings.Map(func(r rune) rune {
		if '0' <= r && r <= '9' {
			return -1
		}
		return r
	}, text)
}

// learn takes the calls of a run that is over. The calls of its prefix have been counted by an earlier run.
func (r *run) learn() {
	for i, c := range r.calls.all {
		if c.Status == operation.Running || c.step < r.prefix && !r.plan.Unplayed {
			continue
		}
		if c.Status == operation.Succeeded {
			result := r.at.Result(c.step)
			c.effects.add(result)
			r.effects.add(result)
			r.noteRecipe(c, r.calls.all[:i])
		} else if c.prepared && !c.late {
			c.recipe.misses++
		}
		c.calls++
		c.noteTopics()
		r.count(c, r.calls.all[:i])
	}
}
