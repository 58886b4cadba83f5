//go:build go1.26

package generate

import (
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file has the scene that sweeps the changes. It makes some resources, lets the clients fill them,
// changes one argument at a time, and leaves what it has done for the checks.

// An effort is shared by the changes of one argument of one resource. A client often has many methods with the
// same arguments, and each argument is to be tried once before any is tried in all its methods and values.
type effort struct {
	changes float64
	tries   [2]float64 // by whether the call was an update
}

func (g *Generator) effortFor(o *op, a *operation.Arg) *effort {
	key := o.Name
	if a != nil {
		const depth = 2 // config.Mirror stands for all its fields
		key = o.subject() + " " + strings.Join(strings.Split(a.Name+".", ".")[:depth], ".")
	}
	if g.efforts[key] == nil {
		g.efforts[key] = new(effort)
	}
	return g.efforts[key]
}

// A filter returns a factor for the weight of a call, which has its aim and no arguments yet.
type filter func(c *call) float64

func anyChange(*call) float64 { return 1 }

func newResource(c *call) float64 { return oneIf(len(c.Makes) > 0 && c.updated == nil) }

// ownSetting admits the updates of what a resource has been given. They are few, and mostly accepted.
func ownSetting(c *call) float64 {
	if c.updated == nil || c.aim.arg == nil || c.namesObject(c.aim.arg) {
		return 0
	}
	_, given := c.updated.args.Lookup(c.aim.arg.Name)
	return oneIf(given && c.aim.changesAfter(c.updated))
}

func (r *run) changeScene() {
	if len(r.ops) == 0 {
		r.faultScene()
		return
	}
	across, n := r.across[r.RNG.Intn(len(r.across))], 8+len(r.ops)/r.oneOf(2, 3) // a call costs little beside the checks
	r.skipResources()
	// A series of updates finds a bad one sooner, but only its last one counts as checked.
	r.keeps = [][2]bool{{false, false}, {false, false}, {false, true}, {true, true}}[r.RNG.Intn(4)]
	r.stock(r.RNG.Intn(1 + n/4))
	back := time.Duration(0)
	if across == acrossAbsence {
		follower := r.pick(len(r.Machines), func(m int) float64 { return oneIf(m != r.leader.machine) }) // or no call would be answered
		back = r.takeAway(follower, time.Duration(n)*100*time.Millisecond)
	}
	for ; n > 0 && !r.tooLong(); n-- {
		if across == acrossAbsence && r.at.Now >= back {
			across = noRestart
		}
		changed := r.oneIn(4) && r.changeNext(across, ownSetting) || r.changeNext(across, anyChange)
		if !changed { // nearly any call would erase evidence
			n /= 2
		}
	}
	if r.at.Now < back { // a snapshot decides how the server catches up
		r.callGlobals(r.RNG.Intn(3))
	}
	r.letClientsWork()
	if across == acrossRestart && !r.Views {
		r.restart()
	}
}

// stock makes about so many resources, and lets the clients fill them. Some runs then restart the servers,
// since what a server has read from its disk may differ from what it has just made.
func (r *run) stock(n int) {
	const restartOneIn, writes = 4, 8
	for ; n > 0; n-- {
		r.changeNext(noRestart, newResource)
	}
	if r.oneIn(restartOneIn) {
		r.swarm = r.newSwarm()
		r.callMany(writes, 0)
		r.restart()
	}
	r.letClientsWork()
}

// skipResources lets the run change only about half of the kinds of resource. A run ends at its first failure,
// so one bug that is easy to reach would otherwise keep all other changes from their check.
func (r *run) skipResources() {
	r.skipped = map[string]bool{}
	for _, o := range r.ops {
		r.skipped[o.subject()] = r.oneIn(2)
	}
	r.skipped[r.ops[r.RNG.Intn(len(r.ops))].subject()] = false
}

func (r *run) letClientsWork() {
	if r.Clients {
		r.waitUntil(r.at.Now + r.between(200*time.Millisecond, 2*time.Second))
	}
}

// changeNext makes the change that needs it most in a column, and reports whether a filter has left any.
func (r *run) changeNext(across string, admits filter) bool {
	for n := 0; n < maxRedraws && r.going(); n++ {
		c := r.drawChange(across, admits)
		if c == nil {
			return false
		}
		r.calls.focus = c.object
		b := c.aim.Find(across)
		retry := b.Open() && b.Tries > 0 && r.oneIn(2) // the plain call may lack an argument or an earlier call
		if retry && len(c.recipe.calls) <= shortRecipe {
			r.prepare(c.op, c.object, 0)
		}
		r.provide(c.op, c.object, 0)
		c.updated = c.updateOf(r.calls.configured(c.object))
		c.args = c.aim.applyTo(r.argumentsBefore(c, retry))
		c.names = c.namesIn(c.args)
		if !r.erasesEvidence(c) {
			r.makeChange(c, across)
			return true
		}
	}
	return false
}

// provide makes the resource that an operation needs on an object, with only the required arguments.
func (r *run) provide(o *op, object, depth int) {
	const tries = 2
	for n := 0; n < tries && depth < maxDepth && !o.hasResource(r.calls.configured(object)); n++ {
		if maker := r.makerFor(o); maker != nil {
			r.provide(maker, object, depth+1)
			r.callToEnd(maker, r.derive(maker, nil, object))
		}
	}
}

// hasResource reports whether some calls have made what the operation needs.
func (o *op) hasResource(configured []*call) bool {
	for _, c := range configured {
		if c.makes(o.resource) {
			return true
		}
	}
	return o.resource == ""
}

// drawChange returns a call on some object, with its aim and without arguments, or nil.
func (r *run) drawChange(across string, admits filter) *call {
	const closedNeed, unpreparedWeight = 0.01, 0.1
	var c, drawn call
	c.object = r.RNG.Intn(r.objects)
	configured, sum := r.calls.configured(c.object), 0.0
	for _, c.op = range r.ops {
		if !c.writes && !r.changes(c.method) || r.skipped[c.subject()] {
			continue
		}
		c.updated = c.updateOf(configured)
		tried := &c.aimed[c.mode()]
		accepted := math.Min(1, float64(3*tried.Hits+1)/float64(tried.Tries+1)) // it is usual that most values are refused
		base := math.Ldexp(c.Weight*accepted*accepted, -2*r.hindered[opOn{c.op, c.object}])
		if !c.hasResource(configured) {
			base *= unpreparedWeight
		}
		for _, c.aim = range c.changes {
			turn := 1 + c.aim.effort.tries[c.mode()]
			weight := base * admits(&c) * (closedNeed + c.aim.Find(across).Need()) / (c.aim.effort.changes * turn * turn)
			if !c.aim.changesAfter(c.updated) {
				weight *= unpreparedWeight
			}
			sum += weight
			if weight > 0 && r.RNG.Float64()*sum < weight {
				drawn = c
			}
		}
	}
	if sum == 0 {
		return nil
	}
	return &drawn
}

// mode returns 1 for a call that updates a resource, and otherwise 0.
func (c *call) mode() int { return int(oneIf(c.updated != nil)) }

// argumentsBefore returns the arguments to which a call applies its change: those of the resource that it
// updates, or else only the required ones.
func (r *run) argumentsBefore(c *call, retry bool) scenario.Choices {
	switch {
	case c.updated != nil:
		return r.derive(c.op, c.updated.args, c.object)
	case retry:
		return r.argumentsFor(c.op, c.object)
	}
	return r.derive(c.op, nil, c.object)
}

func (c *change) applyTo(args scenario.Choices) scenario.Choices {
	switch {
	case c.arg == nil:
		return args
	case c.lifts:
		return args.Without(c.arg.Name)
	}
	return append(args.Without(c.arg.Name), scenario.Choice{Name: c.arg.Name, Value: c.value})
}

// erasesEvidence reports whether a call would erase a change that the run keeps for its check.
func (r *run) erasesEvidence(c *call) bool {
	return slices.ContainsFunc(r.calls.all, func(earlier *call) bool {
		return earlier.aim != nil && (!earlier.configures() || r.keeps[earlier.mode()]) && c.erases(earlier) && r.acted(earlier)
	})
}

// makeChange makes a call that has been drawn. If the resource is already as the change would leave it, a call
// with another value comes first.
func (r *run) makeChange(c *call, across string) {
	if a := c.aim.arg; !c.aim.changesAfter(c.updated) {
		other := change{arg: a, value: a.Values[r.RNG.Intn(len(a.Values))]}
		if c.aim.after != nil {
			other = *c.aim.after
		} else if other.value == c.aim.value {
			other.value = a.Values[int(oneIf(a.Values[0] == c.aim.value))%len(a.Values)]
			other.lifts = a.Optional
		}
		r.callToEnd(c.op, other.applyTo(c.args))
	}
	made := r.callToEnd(c.op, c.args)
	if made == nil {
		return
	}
	made.aim = c.aim
	c.aimed[c.mode()].Count(made.Status == operation.Succeeded)
	if !r.acted(made) && (made.Status == operation.Running || r.plainErrors[made.failure]) {
		// The call would have failed without its change too. That seldom counts, but the sweep has to end.
		r.hindered[opOn{c.op, c.object}]++
		needsOtherMode := c.aimed[1-c.mode()].Hits > c.aimed[c.mode()].Hits && c.aim.changesAfter(nil)
		if needsOtherMode || !r.oneIn(4) {
			return
		}
	}
	c.aim.effort.tries[c.mode()]++
	for _, b := range c.aim.Bins {
		switch {
		case made.Status == operation.Failed && !r.acted(made): // it would be refused in any column
			b.Try(false)
		case b.Column == across:
			b.Pending, r.aims = true, append(r.aims, b)
		}
	}
}

// callToEnd is like call, but waits for the result unless that takes very long.
func (r *run) callToEnd(o *op, args scenario.Choices) *call {
	c := r.callFor(o, args, o.latency()+r.pace.Time(r.RNG))
	for wait := unknownLatency; c != nil && c.Status == operation.Running && wait < longestLatency; wait *= 4 {
		r.act(nothing, wait)
	}
	return c
}
