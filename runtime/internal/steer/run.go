package steer

import (
	"math"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A run is one steered execution of the cluster.
type run struct {
	*Search
	caller
	arm      arm
	start    *cell    // nil for a new cluster, and for a pending prefix of some levels
	from     *prefix  // that it continues
	raises   *levels  // whose records it looks for
	account  *account // that pays for it
	left     int      // injections
	recovers bool
	length   float64 // what its rounds may cost, as in runLengths

	s        *scenario.Scenario // so far; the action of the last step is open
	at       Stop
	latest   *prefix // the last prefix on its path
	injected *cell   // the state of the last injection, which gets the credit for what follows
	tried    *try    // there

	cost, replayed float64 // in all, and of replaying its prefix
	booted         float64 // the cost until its first step
	found          bool
	outage         outage

	faulting
	preempting
	sweeping
}

const (
	// maxSteps leaves room for the steps that end a run.
	maxSteps = scenario.MaxSteps - 20

	// prefixTimeout is how long a prefix waits for its state.
	prefixTimeout = 10 * time.Second

	// A run ends when it has cost longRun random ones, and a prefix that costs more than longPrefix
	// is kept only for a state that has no other.
	longRun    = 1.5
	longPrefix = 3

	// leastRun is added to that, so that a cheap cluster still repays the forks of its runs.
	leastRun = 4 * branchCost

	// snapshotCost is that of freezing a cluster, and of the branch in which the run goes on.
	snapshotCost = 2 * branchCost

	// stopsPerInjection bounds the steps of a run whose wanted states do not come.
	stopsPerInjection = 4

	// A prefix whose run fails may be bound to that failure, so it is charged failedTries more.
	failedTries = enoughTries / 4

	// One injection in apartOneIn is over before the next; the others overlap.
	apartOneIn = 3
)

// How long a run waits for a wanted state, after a step of each kind.
var (
	afterTimed = fault.Times(20*time.Millisecond, time.Second)
	afterLast  = fault.Times(120*time.Millisecond, 2*time.Second) // beyond its end: time for an election
)

// leastApart is the least time between two injections that do not overlap.
const leastApart = 50 * time.Millisecond

// leastCallAfter is the least time from a fault to a call.
const leastCallAfter = 200 * time.Microsecond

// A phase says what a run waits for.
type phase int

const (
	settling phase = iota // after an injection: only what is new or rare
	seeking               // also common states that have had few injections
	calling               // nothing: the next step is a call
)

func (r *run) execute() error {
	if err := r.configure(); err != nil {
		return err
	}
	r.beginCalls()
	c, err := r.begin()
	r.booted = r.cost
	for stops := stopsPerInjection * r.left; err == nil && !r.at.Over; stops-- {
		switch over := r.spent() || r.overdue(); {
		case !over && c == nil && r.resetsNow():
			c, err = r.await(seeking, r.afterFault(afterTimed.Time(r.RNG)), nil)
		case !over && c == nil && r.callsNow():
			next, wait := r.call()
			c, err = r.await(next, wait, nil)
			stops++ // calls are bounded by their cost
		case !over && (r.callsLeft() > 0 || !r.done(c, stops)):
			c, err = r.disturb(c)
		case !over && r.wantsRound():
			c, err = nil, r.nextRound()
			stops = stopsPerInjection * r.left
		default:
			return r.finish()
		}
	}
	return err
}

// finish ends a run that has made all its steps.
func (r *run) finish() error {
	before := r.cost
	err := r.end(r.recovers)
	if r.arm == armCalls && !r.at.Failed && !r.outage.begun {
		r.noteOverhead(r.booted + r.cost - before)
	}
	return err
}

// disturb injects a fault at a state, or at a time if that is nil, and plays until the next step.
func (r *run) disturb(c *cell) (*cell, error) {
	next, wait := seeking, afterTimed.Time(r.RNG)
	if c != nil {
		next, wait = settling, r.inject(c)
	} else {
		r.injectTimed()
	}
	if wait = r.afterFault(wait); r.prolong() {
		return nil, r.outlast()
	}
	r.noteFault()
	return r.await(next, wait, c)
}

// afterFault shortens the wait after a fault if a call follows, which is to come while the fault lasts.
func (r *run) afterFault(wait time.Duration) time.Duration {
	if r.callsLeft() > 0 || r.density > 0 && r.recovers && r.callsNow() {
		return between(r.RNG, leastCallAfter, wait+leastCallAfter)
	}
	return wait
}

// done reports whether the run has nothing left to do at a state, or at a time if that is nil.
func (r *run) done(c *cell, stopsLeft int) bool {
	if r.awaitsRival() && r.sweeps {
		return false
	}
	if c == nil && r.left <= 0 {
		return true
	}
	return stopsLeft < 0 && !r.rising(c)
}

// rising reports whether the run stands at a record that nothing has been tried at.
func (r *run) rising(c *cell) bool {
	return c != nil && c.topic.levels == r.raises && c.rank != 0 && c.injections == 0
}

// spent reports whether the run has used up its room for faults or steps, or its cost.
func (r *run) spent() bool {
	most := longRun*r.shares.meanCost() + leastRun
	if r.arm == armCalls {
		most *= longCalls
	}
	return r.at.Full || len(r.s.Steps) >= scenario.MaxSteps-1 || r.cost-r.replayed-r.outage.cost > most
}

func (r *run) last() *scenario.Step { return &r.s.Steps[len(r.s.Steps)-1] }

// begin plays the run's prefix, and returns the state at its end. If that does not come, the run
// is over and the prefix is forgotten.
func (r *run) begin() (*cell, error) {
	p := r.from
	if p == nil {
		r.s = r.Start(r.RNG)
		r.s.Date, r.s.Watch = r.Date, true
		r.afterSetUp(r.last())
		r.wantNothing()
		return nil, r.play()
	}
	r.want(settling, nil)
	r.s = p.Clone()
	exact, err := r.branch(p)
	if err == nil && !exact {
		err = r.replay(p)
	}
	if err != nil || r.at.Over {
		return nil, err
	}
	r.latest = p
	p.tries++
	return r.start, nil
}

// branch continues from the last snapshot on a prefix, and reports whether that is at its end.
func (r *run) branch(p *prefix) (exact bool, err error) {
	for from := p; from != nil; from = from.before {
		if ok, err := r.cluster.Branch(from.key); err != nil {
			return false, err
		} else if ok {
			r.at, r.cost, r.latest = from.stop, branchCost, from
			r.stats.Branches++
			return from == p, nil
		}
	}
	return false, nil
}

// replay plays the rest of a prefix, and takes a snapshot at its end.
func (r *run) replay(p *prefix) error {
	r.stats.Replays++
	r.last().At, r.last().Relative = prefixTimeout, true
	err := r.play()
	r.last().At, r.last().Relative = 0, false
	if r.replayed = r.cost; err != nil {
		return err
	}
	if r.start == nil && r.at.Triggered { // now its rank is known
		topic := r.raises.topic
		if r.start, _ = r.locate(topic.Name, r.last().When.Value, r.at.Monitor.reached[topic.slot]); r.start != nil {
			r.offer(r.start, p)
		}
	}
	if r.start == nil || !r.at.Triggered {
		if r.start != nil {
			r.start.remove(p)
		}
		return r.end(false)
	}
	if p.unplayed {
		p.unplayed = false
		r.stats.Adopted++
	}
	r.start.effort += r.replayed / r.shares.meanCost()
	r.store(r.start, p)
	return r.snapshot(p)
}

// snapshot takes a snapshot at the end of a prefix, where the run is.
func (r *run) snapshot(p *prefix) error {
	assert(len(p.Steps) == len(r.s.Steps) && !r.at.Over, "a snapshot away from the end of its prefix")
	p.stop, p.cost = r.at, r.at.Cost
	p.stop.Monitor, p.stop.Result, p.stop.Sites = nil, nil, nil
	kept, err := r.cluster.Snapshot(p.key)
	if kept {
		r.cost += snapshotCost
	}
	return err
}

// inject makes the next try of a state the action of the last step. It returns how long to wait
// for what comes of it.
func (r *run) inject(c *cell) time.Duration {
	try := r.nextTry(c)
	if try.verb == scenario.Do && try.call.Name == "" {
		try.call = r.drawCall(r.Machines[try.victim(r.at.It, len(r.Machines))])
	}
	step := r.last()
	step.Delay, step.Action = try.after, try.action(r.Spec, &r.at)
	if c.injections == 0 {
		c.topic.injected++
	}
	c.injections++
	c.effort++
	c.sinceFind++
	c.topic.injections++
	r.injected, r.tried = c, &try
	if r.left--; r.left > 0 && r.RNG.Intn(apartOneIn) > 0 { // the next fault overlaps this one
		return between(r.RNG, time.Millisecond, try.lasts+2*time.Millisecond)
	}
	if r.left > 0 {
		return try.lasts + between(r.RNG, leastApart, r.longest)
	}
	return try.lasts + afterLast.Time(r.RNG)
}

// nextTry returns the next try of a state that is allowed now. At a new record, what has led to
// the records before comes first.
func (r *run) nextTry(c *cell) try {
	if c.topic == &r.sites.tried {
		return r.preempt(c)
	}
	if l := c.topic.levels; l != nil && c.injections < len(l.hints) {
		if hint := l.hints[len(l.hints)-1-c.injections]; r.repeats(&hint) {
			return hint
		}
	}
	for n := 0; n < maxRedraws && r.omitted != 0; n++ { // the sweep must not count what a swarm skips
		if try := r.drawTry(func(*row) bool { return true }); try.fits(r.Spec, &r.at) {
			return try
		}
	}
	for range r.rows {
		i := c.triesOf(r.rows).next(r.rows, r.Order^stateKey(Key(c.topic.Name), Key(c.value)), r.Part, r.Parts)
		if try := r.rows[i].draw(r.RNG, r.longest); try.fits(r.Spec, &r.at) {
			return try
		}
	}
	return r.rows[0].draw(r.RNG, r.longest) // to wait always fits
}

// repeats reports whether a try of another run, which may have had other settings, is allowed now.
func (r *run) repeats(t *try) (ok bool) {
	if ok = r.Allows(t.move) && t.fits(r.Spec, &r.at); ok && t.verb == scenario.Do {
		_, ok = r.swarm.Repeat(t.call, false)
	}
	return ok
}

// open adds a step whose action is open, and that comes after some time at the latest.
func (r *run) open(wait time.Duration) {
	r.last().Seed = uint64(r.RNG.Intn(1 << 16)) // short enough for a reader
	r.s.Steps = append(r.s.Steps, scenario.Step{At: wait, Relative: true})
	assert(len(r.s.Steps) <= scenario.MaxSteps, "a scenario with too many steps")
}

// await adds an open step and plays until it. It returns the state that has claimed it, or nil.
func (r *run) await(p phase, wait time.Duration, after *cell) (*cell, error) {
	r.open(wait)
	r.want(p, after)
	err := r.play()
	if err != nil || !r.at.Claimed {
		return nil, err
	}
	return r.arrive()
}

// play plays until the last step, and takes note of what has been seen.
func (r *run) play() error {
	stop, err := r.cluster.Play(r.s, &r.wants)
	if err == nil {
		r.stopped(stop)
	}
	return err
}

func (r *run) end(recover bool) error {
	if r.at.Over {
		return nil
	}
	stop, err := r.cluster.End(r.s, &r.wants, recover)
	if err == nil {
		r.stopped(stop)
	}
	return err
}

func (r *run) stopped(stop Stop) {
	r.cost += math.Max(0, stop.Cost-r.at.Cost)
	r.aimAtServer(&stop)
	r.noteSites(&stop)
	r.at = stop
	if n := len(r.s.Steps) - 2; n >= 0 && r.swarm != nil {
		r.notes[n].late = stop.Calls[n] == operation.Running
	}
	if stop.Failed && r.from != nil {
		r.from.tries += failedTries
	}
	l := stop.Monitor
	if l == nil {
		return
	}
	r.noteVisits(l)
	for i := range l.observed[:l.numObserved] {
		o := &l.observed[i]
		name, value := o.text()
		if stop.claimedBy(name, value) && stop.Monitor.claimed.clients == o.clients {
			continue // arrive has a better prefix
		}
		if c, fresh := r.locate(name, value, o.score); fresh {
			r.credit(c)
			r.noteFind(o.step)
			if r.keepsPrefixes() && o.step < maxSteps {
				r.offer(c, r.newPrefix(r.s, o.step, c.trigger(), r.latest, stop.Cost))
			}
			r.retire(c.topic, o.score)
		}
	}
}

// claimedBy reports whether a visit of an annotation's state has claimed the last step.
func (s *Stop) claimedBy(name, value string) bool {
	claimedName, claimedValue := s.Monitor.claimed.text()
	return s.Claimed && s.Call == "" && name == claimedName && value == claimedValue
}

// credit notes that the run has found a state.
func (r *run) credit(c *cell) {
	if c.topic.Ranked && c.topic.levels.endless() {
		return
	}
	if r.found = true; r.injected != nil {
		r.injected.sinceFind = 0
		r.injected.topic.led++
	}
}

// arrive writes the state that has claimed the last step into it, and keeps the prefix there if
// the state needs one.
func (r *run) arrive() (*cell, error) {
	o := &r.at.Monitor.claimed
	name, value := o.text()
	if r.at.Call != "" {
		name, value, o.clients = callName(r.at.Call), "", false
	}
	if site, ok := siteOf(name); ok && (r.preempts || r.named[name] == nil) {
		return r.arriveAtSite(site), nil
	}
	*r.last() = scenario.Step{When: onClients(r.named[name].trigger(value), o.clients)}
	c, fresh := r.locate(name, value, o.score)
	defer r.retire(r.named[name], o.score) // when the corpus has the prefix
	if c == nil {                          // it is a place all the same
		return &cell{topic: r.named[name], value: value, injections: 1}, nil
	}
	if fresh {
		r.noteFind(len(r.s.Steps) - 1)
		if r.credit(c); c.topic.Ranked {
			c.topic.levels.rose(r.tried)
		}
	}
	r.visit(c)
	if r.at.Over || !r.needsPrefix(c) {
		return c, nil
	}
	p := r.newPrefix(r.s, len(r.s.Steps)-1, c.trigger(), r.latest, r.at.Cost)
	r.offer(c, p)
	r.latest = p
	if !r.needsSnapshot(c, fresh) {
		return c, nil
	}
	r.store(c, p)
	return c, r.snapshot(p)
}

// needsPrefix reports whether a state takes the run so far as a prefix. A costly one is only for a
// record, or a state that has no other.
func (r *run) needsPrefix(c *cell) bool {
	if !r.keepsPrefixes() || c.room() < 0 {
		return false
	}
	return c.topic.Ranked || len(c.prefixes) == 0 || r.at.Cost <= longPrefix*r.shares.meanCost()
}

// needsSnapshot reports whether a chain will soon start from a state. Other snapshots can wait until
// their prefix is used.
func (r *run) needsSnapshot(c *cell, fresh bool) bool {
	if c.topic.Ranked {
		return fresh || c.topic.levels == r.raises
	}
	return r.rare(c)
}
