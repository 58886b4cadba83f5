//go:build go1.27

package generate

import (
	"math/bits"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A request is a step that calls an operation.
type request struct {
	*op
	args    scenario.Choices
	object  int // see op.objectOf
	machine int
	step    int

	updated *request // the request that had made or updated its resource before, if it updates that
	names   string   // the values of its arguments that name objects

	operation.Status
	failure  string           // the class of its error
	late     bool             // it had not returned by the next step
	prepared bool             // the requests of its recipe have come before it
	aim      *change          // for which the sweep has made it, or nil
	topics   []*feature.Topic // the written ones that its request has visited
}

// isPlain reports whether the request has only required arguments.
func (c *request) isPlain() bool {
	return !slices.ContainsFunc(c.args, func(given scenario.Choice) bool {
		a := c.Arg(given.Name)
		return a == nil || a.Optional
	})
}

// A requestLog is the requests of a run.
type requestLog struct {
	all    []*request
	byStep [scenario.MaxSteps]*request
	focus  int    // the object that the scene works on
	used   uint64 // the objects that calls have named, a bit for each

	renamed [maxObjects + 1]string // the rare name that an object has in this run, or ""
}

func (l *requestLog) last() *request {
	if len(l.all) == 0 {
		return nil
	}
	return l.all[len(l.all)-1]
}

// uses reports whether a request has named an object.
func (l *requestLog) uses(object int) bool { return l.used>>uint(object)&1 != 0 }

// history calls a function with the requests on an object, from the latest back to the one that has removed
// the object, until the function returns false.
func history(requests []*request, object int, visit func(*request) bool) {
	for _, c := range slices.Backward(requests) {
		if c.object == object && (c.Status == operation.Succeeded && c.removes() || !visit(c)) {
			return
		}
	}
}

// latestOn returns the latest request on an object that has some property, or nil.
func (l *requestLog) latestOn(object int, has func(*request) bool) (found *request) {
	history(l.all, object, func(c *request) bool {
		if has(c) {
			found = c
		}
		return found == nil
	})
	return found
}

// made reports whether a request on an object has made a resource, or is about to.
func (l *requestLog) made(object int, resource string) bool {
	return l.latestOn(object, func(c *request) bool { return c.Status != operation.Failed && c.makes(resource) }) != nil
}

// A caller draws and makes the requests of a run.
type caller struct {
	*runState
	run      stepper
	requests *requestLog
	faults   *faultLog
	args     argumentDrawer
	swarm    *swarm // of the present scene, or nil

	keepsObject bool // a removal would erase what the rivals of a delay have broken
}

// noteRequest adds the request of a step to the log, if it has one.
func (cr *caller) noteRequest(step int) {
	s := &cr.s.Steps[step]
	o := cr.variant.named[s.Name]
	if s.Verb != scenario.Do || o == nil {
		return
	}
	c := &request{op: o, args: s.Args, object: o.objectOf(s.Args, cr.requests.focus), machine: cr.at.It, step: step}
	hasRareName := func() bool { return c.object == maxObjects && o.objectArg != nil }
	for object, name := range cr.requests.renamed {
		if hasRareName() && name != "" && name == o.objectName(s.Args) {
			c.object = object
		}
	}
	if free := bits.TrailingZeros64(^cr.requests.used); hasRareName() && step < cr.prefix && free < cr.objects {
		c.object, cr.requests.renamed[free] = free, o.objectName(s.Args) // the run of the prefix has renamed it
	}
	if len(s.Target.Names) > 0 {
		c.machine = cr.indexOf(s.Target.Names[0])
	}
	if step < cr.prefix {
		cr.requests.focus = c.object
	}
	c.updated, c.names = o.updateOf(cr.requests.configured(c.object)), o.namesIn(c.args)
	cr.requests.all, cr.requests.byStep[step] = append(cr.requests.all, c), c
	cr.requests.used |= 1 << uint(c.object)
	cr.faults.latest = 1 + c.machine
}

// noteResults takes the results of the requests that have returned before a point.
func (cr *caller) noteResults(at feature.Point) {
	for _, c := range cr.requests.all {
		if c.Status != operation.Running {
			continue
		}
		result := cr.at.Result(c.step)
		c.Status, c.late = result.Status, c.late || result.Status == operation.Running
		switch {
		case c.Status == operation.Succeeded:
			if cr.faults.undisturbedSince(cr.at.Times[c.step]) || c.usualTime > result.Took {
				c.noteLatency(result.Took)
				c.cost.add(result.Cost)
			}
			cr.Table.NoteResult(c.Name, at)
		case c.Status == operation.Failed:
			class, ok := c.noteError(result.Error())
			c.failure = class
			if ok && !c.late {
				cr.Table.NoteResult(c.Name+": "+class, at)
			}
			if ok && c.isPlain() {
				cr.plainErrors[class] = true
			}
		}
	}
}

// creditSite notes that the request of a step has been the first to visit a site.
func (cr *caller) creditSite(request int, site *feature.Feature) {
	if c := cr.requests.byStep[request-1]; c != nil {
		cr.owners[site] = c.declared // c.op would keep each variant in memory
	}
}

// callNext makes the next request of the swarm, after the requests that it needs. An object that it removes is mostly
// made again at once.
func (cr *caller) callNext() {
	o := cr.swarm.next(cr.keepsObject)
	object := cr.objectFor(o)
	prepared := cr.prepare(o, object, 0)
	maker := cr.requests.latestOn(object, func(c *request) bool { return c.Status == operation.Succeeded && c.isRoot() && cr.changes(c.method) })
	c := cr.call(o, cr.args.draw(o, object))
	if c == nil {
		return
	}
	c.prepared = prepared
	if c.Status == operation.Succeeded && o.removes() && maker != nil && !cr.oneIn(3) {
		cr.call(maker.op, cr.args.draw(maker.op, object))
	}
}

// objectFor returns the object of the next request of an operation. That is mostly the one of the scene. An
// earlier scene may have left evidence on another one, so that is not removed.
func (cr *caller) objectFor(o *op) int {
	focus := cr.requests.focus
	if cr.objects < 2 || o.objectArg == nil || o.removes() {
		return focus
	}
	other := (focus + 1 + cr.RNG.Intn(cr.objects-1)) % cr.objects
	if o.isRoot() && cr.requests.made(focus, o.Makes[0]) && !cr.requests.made(other, o.Makes[0]) && !cr.oneIn(3) || cr.oneIn(8) {
		return other
	}
	return focus
}

// maxDepth bounds a series of resources of which each needs the next.
const maxDepth = 3

// prepare makes the requests that an operation needs on an object, as far as the run has not made them. It
// reports whether those were all that the operation's recipe has.
func (cr *caller) prepare(o *op, object, depth int) (complete bool) {
	failed := cr.requests.latestOn(object, func(c *request) bool { return c.method == o.method })
	if failed != nil && failed.Status != operation.Failed {
		failed = nil
	}
	complete = cr.uses(recipesRule)
	for i := 0; i < len(o.recipe.requests) && cr.uses(recipesRule); i++ {
		p := &o.recipe.requests[i]
		needed, at := cr.variant.named[p.name], exchange(p.object, o.recipe.object, object)
		if needed == nil || cr.requests.hasCalled(needed, at, failed) {
			continue
		}
		// A request that is left out may turn out to be needless, and the recipe is then shorter.
		if (i > 0 || len(o.recipe.requests) > shortRecipe) && cr.RNG.Float64() < o.recipe.omitChance() {
			complete = false
			continue
		}
		args := cr.args.derive(needed, needed.withObjects(p.args, o.recipe.object, object), at)
		if cr.RNG.Float64() < o.newArgsChance() {
			args, complete = cr.args.draw(needed, at), false
		}
		cr.call(needed, args)
	}
	// An operation that needs nothing may still find its object by a name, which no field says.
	mayNeed := o.Needs != "" || o.succeeded == 0 && len(o.Makes) == 0
	made := cr.requests.latestOn(object, func(c *request) bool { return c.Status != operation.Failed && c.mayMakeFor(o) })
	if mayNeed && made == nil && depth < maxDepth {
		if maker := cr.makerFor(o); maker != nil {
			cr.prepare(maker, object, depth+1)
			cr.call(maker, cr.args.draw(maker, object))
		}
	}
	return complete
}

// hasCalled reports whether a request of an operation on an object has not failed. If the request that needs it
// has failed, only later requests count, unless they make a resource.
func (l *requestLog) hasCalled(o *op, object int, failed *request) bool {
	if len(o.Makes) > 0 && l.made(object, o.Makes[0]) {
		return true
	}
	c := l.latestOn(object, func(c *request) bool { return c.method == o.method && c.Status != operation.Failed })
	return c != nil && (failed == nil || c.step > failed.step)
}

// makerFor draws an operation that makes what another one needs, or may need. It returns nil if there is none.
func (cr *caller) makerFor(user *op) *op {
	return cr.pickOp(cr.ops, func(o *op) float64 { return oneIf(o.mayMakeFor(user)) * o.Weight * cr.chance(o) * cr.effect(o) })
}

// call makes a request, and plays until the next step. It returns nil if the run cannot go on.
func (cr *caller) call(o *op, args scenario.Choices) *request {
	if !cr.run.going() {
		return nil
	}
	const overlapOneIn, pauseOneIn = 16, 64
	const timerOneIn = 12
	wait := cr.pace.Time(cr.RNG)
	timer := cr.untilTimer(-1)
	switch {
	case timer > 0 && cr.faults.end <= cr.at.Now && cr.oneIn(timerOneIn): // the next request races with what the timer does
		wait += timer - cr.between(timer/256, timer/2)
	case cr.oneIn(pauseOneIn): // for what servers do later, by a ticker or a sleep
		wait = cr.between(200*time.Millisecond, 3*time.Second)
	case !cr.oneIn(overlapOneIn):
		wait += o.latency()
	}
	return cr.callFor(o, args, wait)
}

// callFor is like call, with some time until the next step.
func (cr *caller) callFor(o *op, args scenario.Choices, wait time.Duration) *request {
	step := len(cr.s.Steps) - 1
	cr.run.act(cr.requestOf(o, args, cr.callee()), wait)
	return cr.requests.byStep[step]
}

// untilTimer returns the time until a timer of a machine fires, or 0 if there is none. The machine -1 is any. It
// draws from the timers that outlast the request which has set them, such as that of a lease.
func (cr *caller) untilTimer(machine int) time.Duration {
	if cr.at.Timers == nil || !cr.uses(expiriesRule) {
		return 0
	}
	timers, latest := cr.at.Timers(), cr.requests.last()
	drawn := cr.pick(len(timers), func(i int) float64 {
		left, c := timers[i].Due-cr.at.Now, cr.requests.byStep[timers[i].Step]
		if c == nil || c.Status != operation.Succeeded || left <= 0 || left >= longestOrdinary {
			return 0
		}
		// The latest request has also reset the timers of heartbeats and elections.
		return oneIf(timers[i].Machine == machine || machine < 0 && c != latest)
	})
	if drawn < 0 {
		return 0
	}
	return (timers[drawn].Due - cr.at.Now).Round(100 * time.Microsecond)
}

// requestOf returns the action of a request. It is on another machine if the operation is not for that one.
func (cr *caller) requestOf(o *op, args scenario.Choices, machine int) scenario.Action {
	if !o.IsServedBy(cr.Machines[machine]) {
		if server := cr.indexOf(o.Servers[cr.RNG.Intn(len(o.Servers))]); server >= 0 {
			machine = server
		}
	}
	a := scenario.Action{Verb: scenario.Do, Name: o.Name, Args: o.Written(args), Target: cr.machine(machine), For: scenario.Open}
	cr.Restrict(&a, machine)
	return a
}

// callee returns the machine of a request. That is mostly the one of the latest request that has succeeded, since
// some operations work only on a leader or where their object is. It is seldom one that is away.
func (cr *caller) callee() int {
	machine, away := cr.RNG.Intn(len(cr.Machines)), cr.faults.away(cr.at.Now)|cr.at.Off
	if c := cr.requests.last(); c != nil && c.Status == operation.Succeeded && c.machine >= 0 && !cr.roams && !cr.oneIn(4) {
		machine = c.machine
	}
	for n := 0; n < maxRedraws && away>>uint(machine)&1 != 0 && !cr.oneIn(16); n++ {
		machine = cr.RNG.Intn(len(cr.Machines))
	}
	return machine
}

// variedRequest returns a request with another argument, or on another machine.
func (cr *caller) variedRequest(a scenario.Action) scenario.Action {
	switch o := cr.variant.named[a.Name]; {
	case o == nil:
	case len(o.Args) < 2 && o.objectArg != nil || len(o.Args) == 0 || cr.oneIn(6):
		a = cr.requestOf(o, a.Args, cr.RNG.Intn(len(cr.Machines)))
	default:
		a.Args = o.Written(cr.args.vary(o, a.Args))
	}
	return a
}

// callMany makes about so many requests, or as many as begin before some time if that is not 0.
func (cr *caller) callMany(n int, until time.Duration) {
	if cr.size == shortRun && !cr.plan.seeksCases() {
		n = (n + 3) / 4
	}
	for end := len(cr.requests.all) + n; len(cr.requests.all) < end && cr.run.going() && !cr.run.exhausted() && (until == 0 || cr.at.Now < until); {
		cr.callNext()
	}
}

// callGlobals calls some operations that are about no object. A snapshot, a compaction or a change of the leader
// decides how a server learns what it has missed, whichever calls those were.
func (cr *caller) callGlobals(n int) {
	for ; n > 0; n-- {
		if o := cr.pickOp(cr.ops, cr.globalWeight); o != nil {
			cr.call(o, cr.args.draw(o, cr.requests.focus))
		}
	}
}

// failures returns how often in a row an operation has failed on the object of the scene.
func (l *requestLog) failures(o *op) (n int) {
	history(l.all, l.focus, func(c *request) bool {
		if c.op == o && c.Status == operation.Failed {
			n++
		}
		return c.op != o || c.Status == operation.Failed
	})
	return n
}
