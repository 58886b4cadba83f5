//go:build go1.27

package generate

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A run is one execution of the cluster. Between the calls of its methods it is paused at a step whose
// action is still to be chosen. Once it cannot go on, those methods do nothing.
type run struct {
	*runState
	requests requestLog
	cases    caseLog
	faults   faulter
	caller   caller
	injector injector
	network  badNetwork
	leader   leader

	err       error
	begun     float64 // the cost at the end of the prefix
	missed    bool
	onTrunk   bool
	disturbed bool // it has had a fault or a delay, or a prefix that may have one

	begunAt time.Duration // the time at the end of the prefix

	viewing  bool // it ends with views
	viewStep int  // the index of its step "view", or 0

	waitedInVain bool // no state of the goal has come during the latest wait, so those seem to need a fault
}

// A runState is what all parts of a run may look at. It cannot make the run go on.
type runState struct {
	*Generator
	*variant
	dice
	style
	plan   *Plan
	s      *scenario.Scenario // so far
	prefix int                // the steps of the prefix that keep their action
	at     Stop
}

// A stepper is a run, as far as its caller and its injector use it.
type stepper interface {
	going() bool
	exhausted() bool
	act(a scenario.Action, wait time.Duration)
	await(a scenario.Action, wait time.Duration, w monitor.Wants) *feature.Feature
	injectFault(a scenario.Action, wait time.Duration)
}

// A style is the random choices that hold for a whole run.
type style struct {
	think     time.Duration // the mean pause of the clients, in a new cluster
	settling  time.Duration // the longest wait for what comes of a fault
	tempo     uint          // each doubles the times between faults, and their lengths
	pace      fault.Range   // from the return of a request to the next step
	density   int           // of densityScale steps among faults, so many are calls
	omitted   uint64        // the verbs that the run leaves out, a bit for each
	spaced    bool          // random faults are short and seldom overlap, so that each meets a cluster that works
	spares    bool          // no restart ends a scene, and no rival removes its object, since both may erase evidence
	crashless bool          // no step crashes a server, since that repairs what other faults have done to its memory
	roams     bool          // each request goes to any server, so that their messages take different links
	resets    bool          // partitions also reset their connections
}

// The times of a run at the fastest tempo.
const (
	tempos       = 5
	leastThink   = 4 * time.Millisecond
	leanThink    = 64 * time.Millisecond
	shortThink   = 256 * time.Millisecond
	longestPause = 128 * time.Millisecond
	longestFault = 250 * time.Millisecond
)

// paces has the times between requests that a run draws from.
var paces = []fault.Range{
	fault.Times(200*time.Microsecond, 2*time.Millisecond),
	fault.Times(200*time.Microsecond, 2*time.Millisecond),
	fault.Times(200*time.Microsecond, 10*time.Millisecond),
	fault.Times(time.Millisecond, 100*time.Millisecond),
}

const densityScale = 16

// densities has those that a run draws from, by what else makes the servers work.
var densities = [...][]int{NoRequests: {0}, Background: {0, 0, 4, 8}, SomeRequests: {0, 3, 8, 11}, AllRequests: {4, 8, 12, 14}}

func newRun(g *Generator, v *variant, p *Plan, s size) *run {
	state := &runState{Generator: g, variant: v, plan: p, dice: dice{g.RNG, s}, at: Stop{It: -1}}
	r := &run{runState: state, faults: faulter{runState: state}, leader: leader{machine: -1}}
	r.cases = caseLog{runState: state, requests: &r.requests, rivalNames: map[*op][]string{}}
	r.caller = caller{runState: state, run: r, requests: &r.requests, faults: &r.faults.faultLog}
	r.caller.args = argumentDrawer{runState: state, requests: &r.requests}
	r.injector = injector{runState: state, run: r, requests: &r.requests, cases: &r.cases, faults: &r.faults, caller: &r.caller}
	r.style = style{
		pace: paces[r.RNG.Intn(len(paces))], density: r.oneOf(densities[WorkloadOf(v.Spec)]...),
		resets: r.oneIn(2), spares: r.oneIn(3) != (p.Watch == Gaps),
	}
	r.drawLoad()
	r.network = drawNetwork(state)
	if r.oneIn(2) {
		r.omitted = r.RNG.Next()
	}
	needsCrashes := p.Prefix != nil || p.Sweeps || p.Long || p.Faultless || !slices.ContainsFunc(v.ways, sparesProcess)
	r.crashless = !needsCrashes && r.oneIn(3) != (p.Watch == Gaps)
	return r
}

// drawLoad chooses how much the clients work, and how long the run waits. Most of the cost of a heavy run is
// requests between its faults, but some bugs need that volume.
func (r *run) drawLoad() {
	const thinkTimes = 3
	if r.bringsLoad() {
		r.tempo = 1
		r.settling = 400 * time.Millisecond
		r.think = r.goals.model(r.plan.Goal).drawThink(r.dice)
		return
	}
	if r.size == heavyRun {
		r.tempo, r.settling = uint(r.RNG.Intn(tempos)), 2*time.Second
		r.think = leastThink << r.tempo << uint(r.RNG.Intn(thinkTimes))
		return
	}
	r.tempo, r.settling = uint(r.oneOf(0, 0, 1, 1, 2, 2, 2, 4)), 400*time.Millisecond
	r.think, r.spaced = leanThink<<uint(r.oneOf(0, 1, 2, 2, 2)), r.oneIn(2)
	switch {
	case r.size == shortRun:
		r.tempo, r.think = min(r.tempo, 1), shortThink
	case r.plan.Suspicion != "" && len(r.ops) > 0: // it makes the requests that it needs, and all later runs pay for its load
		r.tempo, r.think = min(r.tempo, 1), shortThink<<uint(r.oneOf(0, 2, 2))
	}
}

// play makes the whole run.
func (r *run) play() {
	p := r.plan
	r.cases.listCases()
	r.begin()
	if r.missed {
		r.end(false)
		return
	}
	r.injector.rewatch()
	if p.At != nil {
		need := p.At.Cases.Need()
		r.injector.inject(p.At)
		if p.Sweeps && p.At.Cases.Need() == need { // its open cases are not possible there
			p.At.Cases.Miss()
		}
	}
	for r.going() && len(p.Scenes) > 0 {
		unchecked, steps := r.Table.Unchecked(), len(r.s.Steps)
		r.injector.rewatch()
		r.network.play(r, p.Scenes[r.RNG.Intn(len(p.Scenes))])
		if len(r.s.Steps) == steps { // such a scene costs nothing, so the run might never be spent
			break
		}
		// Later calls could erase the evidence of a new state or result, before the final checks see it.
		hasEvidence := r.Table.Unchecked() > unchecked && len(r.requests.all) > 0 && !r.Blind
		if hasEvidence || r.faults.outage || p.Goal != "" || p.Suspicion != "" || r.spent(p.Length) {
			break
		}
	}
	r.settle()
	needed := r.err == nil && r.cases.needsCheck()
	if r.endsWithViews(needed) {
		r.chooseViews(needed)
	}
	r.end(needed || r.viewing || r.affordsRecovery())
}

// affordsRecovery reports whether the run ends with the recovery and the final checks. A thrifty run mostly
// does not if those would be the greater part of its cost.
func (r *run) affordsRecovery() bool {
	const anywayOneIn = 8
	answers := r.plan.Suspicion != "" && r.Table.NextStage(r.plan.Suspicion) == nil // it holds only if the run passes its checks
	if !r.plan.Thrifty || r.faults.outage || answers || r.oneIn(anywayOneIn) {
		return true
	}
	return r.cost() > r.budget.recovery.value*(0.5+r.RNG.Float64())
}

// prefixTimeout is how long the last step of a prefix waits for its trigger.
const prefixTimeout = 10 * time.Second

// begin plays the prefix, or starts a new cluster.
func (r *run) begin() {
	if r.plan.Prefix == nil {
		r.s = r.newScenario()
		r.disturbed = len(r.s.Steps) > 1 // a machine joins later
		r.advance(&monitor.Wants{})
		r.begun, r.begunAt = r.at.Cost, r.at.Now
		r.budget.start.add(r.begun)
		return
	}
	r.s, r.prefix = r.plan.Prefix, len(r.plan.Prefix.Steps)-1
	r.s.Machines = r.Machines
	r.s.Watch = true
	r.s.Views = r.noViews()
	r.disturbed = true
	for i := range r.s.Steps[:r.prefix] {
		r.caller.noteRequest(i)
	}
	last := r.last()
	if last.When != nil {
		last.At, last.Relative = prefixTimeout, true
	}
	r.advance(&monitor.Wants{})
	if last.When != nil {
		last.At, last.Relative = 0, false
		r.missed = !r.at.Triggered
	}
	r.begun, r.begunAt = r.at.Cost, r.at.Now
	for i := range min(r.prefix, len(r.at.Times)) {
		r.faults.noteFault(&r.s.Steps[i], r.at.Times[i], -1)
	}
}

// newScenario returns the beginning of a run of a new cluster. Its last step waits until the servers work.
// In some runs faults come before that.
func (r *run) newScenario() *scenario.Scenario {
	const earlyOneIn, joinOneIn = 8, 12
	s := &scenario.Scenario{
		Machines: r.Machines, Set: r.Chosen(), Date: r.Date, Watch: true, Views: r.noViews(),
		Seed: r.RNG.Next(), Think: r.think,
		Sticky: r.Paced && len(r.Machines) > 1 && r.uses(leanRule), QuietOutages: r.plan.Quiet,
	}
	ready := r.Startup
	if r.setUp > ready && len(r.ops) > 0 { // calls that wait for the set-up would all be made at once
		ready = r.setUp.Round(time.Millisecond)
	}
	forRequests := r.plan.Requests && WorkloadOf(r.Spec) >= SomeRequests
	if forRequests || r.size == shortRun {
		s.NearSteps = r.Paced && (r.size == shortRun || !r.oneIn(4))
	}
	mayDisturb := r.size != shortRun || r.oneIn(2) // a start of its own doubles the cost of a short run
	early := mayDisturb && !forRequests && r.oneIn(earlyOneIn)
	if early {
		ready = 0
	}
	first := waitStep(ready + r.between(time.Millisecond, longestPause<<r.tempo))
	first.Relative = false
	s.Steps = []scenario.Step{first}
	if !r.Clients {
		s.Until = first.At
	}
	join := scenario.Action{Verb: scenario.Join, Target: r.machine(r.RNG.Intn(len(r.Machines))), For: r.faults.faultLength()}
	join, permitted := r.Permit(join, 0, r.at.State)
	if mayDisturb && permitted && len(r.Machines) > 1 && r.oneIn(joinOneIn) && !r.plan.Faultless {
		s.Steps[0].Action, s.Steps[0].Seed = join, r.stepSeed()
		s.Steps = append(s.Steps, waitStep(r.between(time.Millisecond, longestPause<<r.tempo)))
		r.faults.noteFault(&s.Steps[0], first.At, -1)
	}
	r.onTrunk = r.size == shortRun && !r.plan.Long && !early && len(s.Steps) == 1
	if r.onTrunk {
		return r.trunk.share(s)
	}
	return s
}

// nothing is the action of a step that only waits.
var nothing = scenario.Action{Verb: scenario.Wait, For: scenario.Open}

func waitStep(after time.Duration) scenario.Step {
	return scenario.Step{At: after, Relative: true, Action: nothing}
}

// stepSeed returns a seed that is short enough for a reader.
func (r *run) stepSeed() uint64 { return uint64(r.RNG.Intn(1 << 16)) }

func (r *runState) last() *scenario.Step { return &r.s.Steps[len(r.s.Steps)-1] }

// going reports whether the run can take another step.
func (r *run) going() bool {
	overdue := r.faults.staysDown && r.at.Now-r.faults.outageAt > r.LongestOutage/2 // the last steps take less than the other half
	return r.err == nil && !r.at.Over && !r.at.Full && len(r.s.Steps) < scenario.MaxSteps-1 && !overdue
}

// cost returns what the run has cost so far.
func (r *run) cost() float64 { return r.at.Cost - r.at.Saved }

// longestScenes is the simulated time after which a run draws no further scene or random fault. An idle
// cluster costs so little that its run would otherwise outlast sessions and TTLs, which only an outage may do.
const longestScenes = 30 * time.Second

func (r *run) tooLong() bool { return !r.faults.outage && r.at.Now-r.begunAt > longestScenes }

// spent reports whether the steps after the prefix have cost as much as so many starts with their recovery,
// or have taken too long. It is always true for 0, since a scene may have no steps.
func (r *run) spent(times float64) bool {
	if r.size == shortRun && times > 0 {
		return r.tooLong() || r.exhausted()
	}
	return r.tooLong() || r.at.Cost-r.begun-r.faults.outageCost >= times*r.budget.overhead()
}

// exhausted reports whether the steps of a short run have used up their allowance.
func (r *run) exhausted() bool {
	return r.size == shortRun && r.at.Cost-r.begun >= r.budget.allowance(r.plan)
}

// act gives the last step an action, and plays until the next one. That comes after some time, or after
// the injection at a watched state that comes before.
func (r *run) act(a scenario.Action, wait time.Duration) {
	if f := r.await(a, wait, r.injector.wants()); f != nil {
		r.injector.left--
		r.injector.inject(f)
	}
}

// await is like act, but it stops at a wanted state, and returns that.
func (r *run) await(a scenario.Action, wait time.Duration, w monitor.Wants) *feature.Feature {
	if !r.going() {
		return nil
	}
	step := r.last()
	if r.LongestOutage > 0 && awayVerbs[a.Verb] > 0 && a.For != scenario.Ever && !step.Outage {
		a.For = min(a.For, r.LongestOutage)
	}
	step.Action, step.Seed = a, r.stepSeed()
	r.disturbed = r.disturbed || a.Verb != scenario.Wait && a.Verb != scenario.Do
	r.caller.noteRequest(len(r.s.Steps) - 1)
	r.faults.noteFault(step, r.at.Now+step.Delay, r.at.It)
	if step.When != nil && !step.When.Window() {
		r.Table.Unwatch(step.When, &w)
	}
	r.s.Steps = append(r.s.Steps, waitStep(wait))
	found := r.Table.Found(feature.Written)
	r.advance(&w)
	if r.injector.injected != nil && r.injector.injected.Topic != nil && r.Table.Found(feature.Written) > found {
		r.injector.injected.Topic.Led++
	}
	if r.err != nil || !r.at.Claimed {
		return nil
	}
	f, trigger := r.Table.Claimant(r.at.Monitor, r.at.RareCall, r.point())
	*r.last() = scenario.Step{When: trigger, Action: nothing}
	return f
}

// waitUntil lets time pass until an instant of the run.
func (r *run) waitUntil(at time.Duration) {
	for r.going() && r.at.Now < at {
		r.act(nothing, (at - r.at.Now + time.Millisecond).Round(time.Millisecond))
	}
}

// advance plays until the cue of the last step.
func (r *run) advance(w *monitor.Wants) {
	w.Known = &r.Table.Known
	r.observe(r.Cluster.Play(r.s, w))
}

// end ends the run, with or without the recovery and the final checks.
func (r *run) end(recover bool) {
	if r.err != nil || r.at.Over {
		return
	}
	before := r.at.Cost
	r.observe(r.Cluster.End(r.s, &monitor.Wants{Known: &r.Table.Known}, recover))
	if !recover || r.at.Failed || r.faults.outage {
		return
	}
	if r.size != heavyRun && !r.plan.seeksCases() { // their endings cost more, so the allowance would raise itself
		r.budget.ending.add(r.at.Cost - before)
	}
	if !r.viewing {
		r.budget.recovery.add(r.at.Cost - before)
	}
}

// point returns where the run is.
func (r *run) point() feature.Point {
	p := feature.Point{Step: len(r.s.Steps) - 1, Cost: r.at.Cost, Over: r.at.Over, Quiet: !r.disturbed}
	p.Prefix = r.prefix > 0 && p.Step == r.prefix && r.begun == 0
	return p
}

// observe takes what the run has reached since its last stop.
func (r *run) observe(stop Stop, err error) {
	if err != nil {
		r.err = err
		return
	}
	if stop.Clients && r.at.Clients && !stop.Triggered {
		stop.It = r.at.It
	} else if stop.Clients { // that machine never fails, so a server takes its place until the next trigger
		stop.It = r.RNG.Intn(len(r.Machines))
	}
	r.at = stop
	at := r.point()
	if at.Over {
		at.Step++
	}
	r.caller.noteResults(at)
	r.leader.note(&stop)
	r.usage.Add(&stop.Usage)
	if !r.disturbed { // a delayed message in memory sets a timer too
		r.timeouts |= stop.Timeouts
	}
	r.Table.NoteStates(stop.Monitor, at, r.requests.creditTopic)
	r.Table.NoteSites(stop.Sites, at, r.caller.creditSite)
	if at.Over {
		r.Table.NoteEdges(stop.Edges, at)
	}
}

// outcome learns from a run that is over, and returns what has come of it.
func (r *run) outcome() Outcome {
	r.noteSetUp(r.at.SetUp)
	r.outages.note(r.at.TimerClasses, r.faults.outageCost, r.cost())
	r.learn()
	r.cases.countCases(r.checked(), r.situationsOf)
	played := &feature.Run{Scenario: r.s}
	for i := 0; i < len(r.s.Steps) && i < len(r.at.Times) && r.at.Times[i] != 0; i++ {
		played.Times = append(played.Times, r.at.Times[i])
	}
	o := Outcome{
		Run: played, Usable: len(r.s.Steps), Failed: r.at.Failed, Checked: r.checked(), Settings: r.Settings,
		Cost: r.cost() + FixedCost, Snapshots: r.at.Saved > 0, Missed: r.missed, Workload: WorkloadOf(r.Spec),
	}
	if r.faults.outage { // each run from there would pay for it again, or lack its machine
		o.Usable = r.faults.outageStep
	}
	if r.viewStep > 0 { // the clients do no more from there on
		o.Usable = min(o.Usable, r.viewStep)
	}
	if r.plan.Prefix == nil && !r.bringsLoad() { // any other run has the load of an earlier run, or of its episodes
		r.budget.charge(r.size, o.Cost-r.faults.outageCost)
	}
	if r.onTrunk {
		r.trunk.charge(&o, r.budget.start.value)
	}
	if r.missed {
		o.Usable = r.prefix
	}
	return o
}

// bringsLoad reports whether the run has episodes that call the clients' operations, so that those can rest.
func (r *runState) bringsLoad() bool {
	return slices.ContainsFunc(r.ops, func(o *op) bool { return o.Background && r.plan.Goal != "" })
}
