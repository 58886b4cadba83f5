//go:build go1.26

package generate

import (
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/defaults"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/feature"
	"github.com/ijongo/ijongo/runtime/internal/monitor"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// harnessActs is about how long after one step the next can act.
const harnessActs = 250 * time.Microsecond

// rewatch gives the run the injections of another scene.
func (r *run) rewatch() {
	r.watch = r.plan.Watch
	r.watched = nil
	r.left = r.plan.Injections
	if r.size == shortRun && r.plan.seeksCases() { // its allowance limits them
		r.left = scenario.MaxSteps
	}
}

// wants returns the states that may claim the next step.
func (r *run) wants() monitor.Wants {
	const stepsPerChoice = 8
	if r.left <= 0 || r.exhausted() && r.watch != RareStates { // a rare state is worth any cost
		return monitor.Wants{}
	}
	if r.watched != nil && r.watch != Sites && len(r.s.Steps)%stepsPerChoice != 0 {
		return *r.watched
	}
	w := new(monitor.Wants)
	switch r.watch {
	case RareCalls:
		r.Table.WatchRareCalls(w)
	case RareStates:
		r.Table.WatchRare(w)
	case States:
		w.Novel = !r.Blind
		r.Table.Watch(r.RNG, w)
	case Gaps:
		r.Table.WatchGaps(r.RNG, w)
	case Sites:
		r.Table.WatchSites(r.RNG, w)
	}
	if !defaults.Preemptions.On() && len(r.Table.Aimed) == 0 && r.Table.StandIns == 0 {
		w.Sites = nil
	}
	r.watched = w
	return *w
}

// inject chooses what happens at the feature that has claimed the last step.
func (r *run) inject(f *feature.Feature) {
	if !r.going() {
		return
	}
	f.Injections++
	r.injected, r.watched = f, nil
	r.addRow(f)
	r.list(f, true)
	if r.plan.Sweeps && f != r.plan.At && f.Injections == 1 && f.IsSwept() { // it has claimed the step only because it is new
		r.left++
		r.await(nothing, harnessActs, monitor.Wants{})
		return
	}
	if f.Topic == nil && (f.Kind == feature.Gap || f.Injections == 1 || !r.oneIn(4)) { // a site that is no state
		r.hold(f)
		return
	}
	switch a, w := r.faultAt(f); w.verb {
	case scenario.Delay:
		r.hold(f)
	case scenario.Do:
		r.callAt(f, a.Target)
	default:
		r.injectFault(a, r.afterInjection(&a))
	}
}

// breadth makes the tries of a way at a state grow more slowly than its weight, so that the lightest ways
// come before the heaviest have had many.
const breadth = 1.5

// faultAt chooses the action at a trigger, and gives the step its delay. It takes the way that the feature
// has had least for its weight, and counts that.
func (r *run) faultAt(f *feature.Feature) (scenario.Action, *way) {
	var row *feature.Row
	if !r.Blind {
		row = f.Actions
	}
	refused := map[*way]bool{}
	for len(refused) < len(r.ways)-1 {
		suits := func(w *way) bool { return !refused[w] }
		w, rounds := r.leastTried(row, suits)
		if row != nil && r.plan.Sweeps {
			if open := r.openWay(f, suits); open != nil {
				w, rounds = open, 0
			}
		}
		a := r.action(w, r.at.It, triesAt(row, w.column)+len(r.s.Steps)*int(oneIf(row == nil)))
		if w.startsAtIt() && (!r.at.Clients || w.verb == scenario.Delay) && r.suitsAnyServer(&a) {
			a.Target = scenario.Target{Kind: scenario.It} // the scenario then fails with other seeds too
		}
		if fitted, ok := r.permit(a); ok {
			a = fitted
		} else if w.verb != scenario.Do { // its operation is still to be chosen
			refused[w] = true
			continue
		}
		if f.Actions != nil {
			f.Actions.Bin(w.column).Try(true)
		}
		if !r.seen[w.column] {
			r.seen[w.column], r.actions = true, append(r.actions, w.column)
		}
		if w.soon {
			r.last().Delay = r.between(100*time.Microsecond, 10*time.Millisecond)
		} else if rounds > 0 || row == nil {
			r.last().Delay = r.delayBefore(w.move)
		}
		if f.Kind != feature.Gap && r.isKind(w) && r.last().Delay == 0 {
			r.attempt(f.Cases.Find(w.move.Verb), nil)
		}
		return a, w
	}
	return nothing, &r.ways[0]
}

// suitsAnyServer reports whether an action may have the target "it". A change of version may only if all servers
// have that version.
func (r *run) suitsAnyServer(a *scenario.Action) bool {
	if fault.Moves[a.Verb].Name != fault.Version {
		return true
	}
	for _, versions := range r.Versions[:len(r.Machines)] {
		if !slices.Contains(versions, a.Name) {
			return false
		}
	}
	return true
}

// leastTried returns the way that is due in a row of the cross of states, and how often it has been
// tried there on each of its machines. Without a row it draws by weight.
func (r *run) leastTried(row *feature.Row, suits func(*way) bool) (due *way, rounds int) {
	due, least := &r.ways[0], math.Inf(1)
	for i := range r.ways {
		w := &r.ways[i]
		machines := 1
		if w.target == scenario.Peer {
			machines = len(r.Machines) - 1
		}
		n := triesAt(row, w.column) / machines
		turn := math.Pow(float64(n)+0.25+0.75*r.RNG.Float64(), breadth) * float64(machines) / w.weight
		if row == nil {
			turn = -math.Log(1-r.RNG.Float64()) / w.weight
		}
		if turn < least && suits(w) {
			due, rounds, least = w, n, turn
		}
	}
	return due, rounds
}

// delayBefore draws the time from a trigger to its action. That is mostly none.
func (r *run) delayBefore(m *fault.Move) time.Duration {
	if m.Bare || m.Has(fault.OnGoroutine) || !r.oneIn(4) {
		return 0
	}
	return r.between(2*time.Millisecond, 300*time.Millisecond)
}

// afterInjection returns the time from a fault at a state to the next step. That mostly comes while the
// fault lasts, if it is another injection or a call.
func (r *run) afterInjection(a *scenario.Action) time.Duration {
	lasts := max(a.For, 0)
	if r.swarm == nil && r.left <= 0 || r.oneIn(3) {
		return lasts + r.between(50*time.Millisecond, time.Second)
	}
	return r.between(time.Millisecond, lasts+2*time.Millisecond)
}

// callAt makes calls at a state, one right after the other, since the state may last only for a moment.
func (r *run) callAt(f *feature.Feature, on scenario.Target) {
	machine := r.at.It
	if on.Kind == scenario.Named {
		machine = r.indexOf(on.Names[0])
	}
	rivals := r.rivals(f, r.oneOf(1, 1, 2, 4))
	if len(rivals) == 0 {
		r.await(nothing, harnessActs, monitor.Wants{})
	}
	for i, o := range rivals {
		wait := harnessActs + r.between(100*time.Microsecond, time.Millisecond)
		if i == len(rivals)-1 {
			wait += o.latency()
		}
		r.rivalCall([]*feature.Feature{f}, o, machine, wait, monitor.Wants{})
	}
}

// hold delays the goroutine that has come to a feature. Meanwhile other calls are made on its object, or
// its server gets a SIGTERM or another fault.
func (r *run) hold(f *feature.Feature) {
	rivals := r.rivalsOfDelay(f)
	further := 0
	if r.watch == Gaps && r.swarm != nil && len(rivals) > 2 {
		further = r.oneOf(0, 6, 12)
	}
	busy := time.Duration(further) * 2 * (r.usualLatency() + harnessActs)
	for _, o := range rivals {
		busy += o.latency() + harnessActs
	}
	a := delayBy(r.delayFor(f, busy))
	if !r.mayDelay(a.By) {
		r.await(nothing, harnessActs, monitor.Wants{})
		return
	}
	r.attempt(f.Cases.Find(anyRival), nil)
	machine, callee, end := r.at.It, r.at.It, r.at.Now+a.By
	if c := r.calls.last(); c != nil && c.machine >= 0 && r.oneIn(2) { // the delayed server may be one that only follows
		callee = c.machine
	}
	r.await(a, r.between(harnessActs, 4*harnessActs), monitor.Wants{})
	held := r.holdFurther(f, further, callee, end)
	for _, o := range rivals {
		if r.at.Now < end {
			r.rivalCall(held, o, callee, o.latency()+harnessActs, monitor.Wants{})
		}
	}
	if len(rivals) == 0 && !r.spares && !r.oneIn(4) {
		r.await(r.faultDuringDelay(machine, end), harnessActs, monitor.Wants{})
	}
	if rest := end - r.at.Now; rest > 0 && (r.watch != Sites || r.oneIn(2)) {
		r.act(nothing, (rest + r.between(time.Millisecond, 20*time.Millisecond)).Round(100*time.Microsecond))
	}
}

func delayBy(d time.Duration) scenario.Action {
	return scenario.Action{Verb: scenario.Delay, Target: scenario.Target{Kind: scenario.It}, By: d, For: scenario.Open}
}

// holdFurther makes some calls while a goroutine is delayed at a gap, and delays them at other gaps until the
// same end. Each rival then closes a hole of all those gaps, which it returns.
func (r *run) holdFurther(first *feature.Feature, calls, machine int, end time.Duration) []*feature.Feature {
	held := []*feature.Feature{first}
	for ; calls > 0 && r.going(); calls-- {
		o := r.swarm.next()
		if o.removes {
			continue
		}
		var w monitor.Wants
		r.Table.WatchGaps(r.RNG, &w)
		f := r.rivalCall(held, o, machine, o.latency()+harnessActs, w)
		if a := delayBy((end - r.at.Now).Round(100 * time.Microsecond)); f != nil && a.By > 0 && r.mayDelay(a.By) {
			f.Injections++
			r.attempt(f.Cases.Find(anyRival), nil)
			held = append(held, f)
			r.await(a, harnessActs, monitor.Wants{})
		} else if f != nil {
			r.await(nothing, harnessActs, monitor.Wants{})
		}
	}
	return held
}

// rivalsOfDelay returns the operations to call while a goroutine is delayed at a feature.
func (r *run) rivalsOfDelay(f *feature.Feature) []*op {
	calls := [...]int{NoCalls: 0, Background: 2, SomeCalls: 5, AllCalls: 7}[WorkloadOf(r.Spec)] // of eight delays
	switch {
	case r.RNG.Intn(8) >= calls && !(r.plan.Sweeps && f == r.plan.At):
		return nil
	case !r.mayPause() || f.Kind != feature.Gap && f.Kind != feature.Written:
		return r.rivals(f, 1)
	case f.Kind == feature.Written:
		return r.rivals(f, r.oneOf(1, 2, 3, 6))
	}
	return r.rivals(f, r.oneOf(3, 8, 16, 32))
}

// delayFor returns how long a goroutine is delayed at a feature, if the calls meanwhile take some time.
func (r *run) delayFor(f *feature.Feature, busy time.Duration) time.Duration {
	if !r.mayPause() {
		return r.between(20*time.Microsecond, preemption)
	}
	lasts := busy + r.between(time.Millisecond, 20*time.Millisecond)
	switch {
	case busy > 0 && lasts < longestOrdinary:
		return lasts.Round(100 * time.Microsecond)
	case f.Topic == nil && (f.Kind != feature.Gap || r.oneIn(2)):
		return r.between(200*time.Microsecond, 500*time.Millisecond) // another request, a shutdown or an election
	}
	return fault.Moves[scenario.Delay].Search.Amount.Time(r.RNG)
}

// faultDuringDelay returns a fault for the time until a delay on a machine ends. Half are a SIGTERM, which
// makes other goroutines of that machine run.
func (r *run) faultDuringDelay(machine int, end time.Duration) scenario.Action {
	a := r.timedFault(machine, func(w *way) float64 { return oneIf(w.verb == scenario.Stop && w.target == scenario.It) })
	if a.Verb == scenario.Wait || r.oneIn(2) {
		return r.timedFault(machine, func(*way) float64 { return 1 })
	}
	a.By = max(a.By, (end - r.at.Now + time.Second).Round(time.Millisecond))
	return a
}
