//go:build go1.27

package generate

import (
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file has the scene that sweeps the changes. It makes some resources, lets the clients fill them,
// changes one argument at a time, and leaves what it has done for the checks.

// An effort is shared by the changes of one argument of one resource. A client often has many methods with the
// same arguments, and each argument is to be tried once before any is tried in all its methods and values.
type effort struct {
	changes float64
	tries   [2]float64 // by whether the request was an update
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

// A filter returns a factor for the weight of a request, which has its aim and no arguments yet.
type filter func(c *request) float64

func anyChange(*request) float64 { return 1 }

func newResource(c *request) float64 { return oneIf(len(c.Makes) > 0 && c.updated == nil) }

// ownSetting admits the updates of what a resource has been given. They are few, and mostly accepted.
func ownSetting(c *request) float64 {
	if c.updated == nil || c.aim.arg == nil || c.namesObject(c.aim.arg) {
		return 0
	}
	_, given := c.updated.args.Lookup(c.aim.arg.Name)
	return oneIf(given && c.aim.changesAfter(c.updated))
}

// A changer makes the requests of one scene of changes.
type changer struct {
	*runState
	run      *run
	caller   *caller
	requests *requestLog

	keeps    [2]bool         // no request erases the creation of a resource; none erases an update
	skipped  map[string]bool // the resources that the scene does not change
	hindered map[opOn]int    // the requests that have failed whatever their change
}

// An opOn is an operation on one object.
type opOn struct {
	*op
	object int
}

// OneByOne is the scene of changes of one argument, across a restart or an absence.
func OneByOne(r *run) {
	if len(r.ops) == 0 {
		Faults(r)
		return
	}
	s := changer{runState: r.runState, caller: &r.caller, run: r, requests: &r.requests, hindered: map[opOn]int{}}
	across, n := s.across[s.RNG.Intn(len(s.across))], 8+len(s.ops)/s.oneOf(2, 3) // a request costs little beside the checks
	s.skipResources()
	// A series of updates finds a bad one sooner, but only its last one counts as checked.
	s.keeps = [][2]bool{{false, false}, {false, false}, {false, true}, {true, true}}[s.RNG.Intn(4)]
	s.stock(s.RNG.Intn(1 + n/4))
	back := time.Duration(0)
	if across == acrossAbsence {
		follower := s.pick(len(s.Machines), func(m int) float64 { return oneIf(m != r.leader.machine) }) // or no request would be answered
		back = r.takeAway(follower, time.Duration(n)*100*time.Millisecond)
	}
	for ; n > 0 && !r.tooLong(); n-- {
		if across == acrossAbsence && s.at.Now >= back {
			across = noRestart
		}
		changed := s.oneIn(4) && s.changeNext(across, ownSetting) || s.changeNext(across, anyChange)
		if !changed { // nearly any request would erase evidence
			n /= 2
		}
	}
	if s.at.Now < back { // a snapshot decides how the server catches up
		s.caller.callGlobals(s.RNG.Intn(3))
	}
	s.letClientsWork()
	if across == acrossRestart && !s.Views {
		r.restart()
	}
}

// stock makes about so many resources, and lets the clients fill them. Some runs then restart the servers,
// since what a server has read from its disk may differ from what it has just made.
func (s *changer) stock(n int) {
	const restartOneIn, writes = 4, 8
	for ; n > 0; n-- {
		s.changeNext(noRestart, newResource)
	}
	if s.oneIn(restartOneIn) {
		s.caller.newSwarm()
		s.caller.callMany(writes, 0)
		s.run.restart()
	}
	s.letClientsWork()
}

// skipResources lets the run change only about half of the kinds of resource. A run ends at its first failure,
// so one bug that is easy to reach would otherwise keep all other changes from their check.
func (s *changer) skipResources() {
	s.skipped = map[string]bool{}
	for _, o := range s.ops {
		s.skipped[o.subject()] = s.oneIn(2)
	}
	s.skipped[s.ops[s.RNG.Intn(len(s.ops))].subject()] = false
}

func (s *changer) letClientsWork() {
	longest := 2 * time.Second
	if s.size == shortRun { // its clients do little between steps
		longest = shortThink
	}
	if s.Clients {
		s.run.waitUntil(s.at.Now + s.between(200*time.Millisecond, longest))
	}
}

// changeNext makes the change that needs it most in a column, and reports whether a filter has left any.
func (s *changer) changeNext(across string, admits filter) bool {
	for n := 0; n < maxRedraws && s.run.going(); n++ {
		c := s.drawChange(across, admits)
		if c == nil {
			return false
		}
		s.requests.focus = c.object
		b := c.aim.Find(across)
		retry := b.Open() && b.Tries > 0 && s.oneIn(2) // the plain call may lack an argument or an earlier request
		if retry && len(c.recipe.requests) <= shortRecipe {
			s.caller.prepare(c.op, c.object, 0)
		}
		s.provide(c.op, c.object, 0)
		c.updated = c.updateOf(s.requests.configured(c.object))
		c.args = c.aim.applyTo(s.argumentsBefore(c, retry))
		c.names = c.namesIn(c.args)
		if !s.erasesEvidence(c) {
			s.makeChange(c, across)
			return true
		}
	}
	return false
}

// provide makes the resource that an operation needs on an object, with only the required arguments.
func (s *changer) provide(o *op, object, depth int) {
	const tries = 2
	for n := 0; n < tries && depth < maxDepth && !o.hasResource(s.requests.configured(object)); n++ {
		if maker := s.caller.makerFor(o); maker != nil {
			s.provide(maker, object, depth+1)
			s.callToEnd(maker, s.caller.args.derive(maker, nil, object))
		}
	}
}

// hasResource reports whether some requests have made what the operation needs.
func (o *op) hasResource(configured []*request) bool {
	return o.resource == "" || slices.ContainsFunc(configured, func(c *request) bool { return c.makes(o.resource) })
}

// drawChange returns a request on some object, with its aim and without arguments, or nil.
func (s *changer) drawChange(across string, admits filter) *request {
	const closedNeed, unpreparedWeight = 0.01, 0.1
	var c, drawn request
	c.object = s.RNG.Intn(s.objects)
	configured, sum := s.requests.configured(c.object), 0.0
	for _, c.op = range s.ops {
		if !c.writes && !s.changes(c.method) || s.skipped[c.subject()] {
			continue
		}
		c.updated = c.updateOf(configured)
		tried := &c.aimed[c.mode()]
		accepted := min(1, float64(3*tried.Hits+1)/float64(tried.Tries+1)) // it is usual that most values are refused
		base := math.Ldexp(c.Weight*accepted*accepted, -2*s.hindered[opOn{c.op, c.object}])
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
			if weight > 0 && s.RNG.Float64()*sum < weight {
				drawn = c
			}
		}
	}
	if sum == 0 {
		return nil
	}
	return &drawn
}

// mode returns 1 for a request that updates a resource, and otherwise 0.
func (c *request) mode() int { return int(oneIf(c.updated != nil)) }

// argumentsBefore returns the arguments to which a request applies its change: those of the resource that it
// updates, or else only the required ones.
func (s *changer) argumentsBefore(c *request, retry bool) scenario.Choices {
	switch {
	case c.updated != nil:
		return s.caller.args.derive(c.op, c.updated.args, c.object)
	case retry:
		return s.caller.args.draw(c.op, c.object)
	}
	return s.caller.args.derive(c.op, nil, c.object)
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

// erasesEvidence reports whether a request would erase a change that the run keeps for its check.
func (s *changer) erasesEvidence(c *request) bool {
	return slices.ContainsFunc(s.requests.all, func(earlier *request) bool {
		return earlier.aim != nil && (!earlier.configures() || s.keeps[earlier.mode()]) && c.erases(earlier) && s.acted(earlier)
	})
}

// makeChange makes a request that has been drawn. If the resource is already as the change would leave it, a request
// with another value comes first.
func (s *changer) makeChange(c *request, across string) {
	if a := c.aim.arg; !c.aim.changesAfter(c.updated) {
		other := change{arg: a, value: a.Values[s.RNG.Intn(len(a.Values))]}
		if c.aim.after != nil {
			other = *c.aim.after
		} else if other.value == c.aim.value {
			other.value = a.Values[int(oneIf(a.Values[0] == c.aim.value))%len(a.Values)]
			other.lifts = a.Optional
		}
		s.callToEnd(c.op, other.applyTo(c.args))
	}
	made := s.callToEnd(c.op, c.args)
	if made == nil {
		return
	}
	made.aim = c.aim
	c.aimed[c.mode()].Count(made.Status == operation.Succeeded)
	if !s.acted(made) && (made.Status == operation.Running || s.plainErrors[made.failure]) {
		// The request would have failed without its change too. That seldom counts, but the sweep has to end.
		s.hindered[opOn{c.op, c.object}]++
		needsOtherMode := c.aimed[1-c.mode()].Hits > c.aimed[c.mode()].Hits && c.aim.changesAfter(nil)
		if needsOtherMode || !s.oneIn(4) {
			return
		}
	}
	c.aim.effort.tries[c.mode()]++
	for _, b := range c.aim.Bins {
		switch {
		case made.Status == operation.Failed && !s.acted(made): // it would be refused in any column
			b.Try(false)
		case b.Column == across:
			b.Pending, s.run.cases.aims = true, append(s.run.cases.aims, b)
		}
	}
}

// callToEnd is like call, but waits for the result unless that takes very long.
func (s *changer) callToEnd(o *op, args scenario.Choices) *request {
	c := s.caller.callFor(o, args, o.latency()+s.pace.Time(s.RNG))
	for wait := unknownLatency; c != nil && c.Status == operation.Running && wait < longestLatency; wait *= 4 {
		s.run.act(nothing, wait)
	}
	return c
}
