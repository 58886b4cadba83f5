//go:build go1.27

package generate

import (
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// harnessActs is about how long after one step the next can act.
const harnessActs = 250 * time.Microsecond

// An injector chooses the states that may claim the steps of a run, and what happens at them.
type injector struct {
	*runState
	run      stepper
	requests *requestLog
	cases    *caseLog
	faults   *faulter
	caller   *caller

	watch    Watch
	watched  *monitor.Wants   // or nil, if they are to be chosen again
	left     int              // the injections that the scene may still have
	injected *feature.Feature // the feature of the latest injection
}

// rewatch gives the run the injections of another scene.
func (in *injector) rewatch() {
	in.watch = in.plan.Watch
	in.watched = nil
	in.left = in.plan.Injections
	if in.size == shortRun && in.plan.seeksCases() { // its allowance limits them
		in.left = scenario.MaxSteps
	}
}

// wants returns the states that may claim the next step.
func (in *injector) wants() monitor.Wants {
	const stepsPerChoice = 8
	if in.left <= 0 || in.run.exhausted() && in.watch != RareStates { // a rare state is worth any cost
		return monitor.Wants{}
	}
	if in.watched != nil && in.watch != Sites && len(in.s.Steps)%stepsPerChoice != 0 {
		return *in.watched
	}
	w := new(monitor.Wants)
	switch in.watch {
	case RareCalls:
		in.Table.WatchRareCalls(w)
	case RareStates:
		in.Table.WatchRare(w)
	case States:
		w.Novel = true
		in.Table.Watch(in.RNG, w)
	case Gaps:
		in.Table.WatchGaps(in.RNG, w)
	case Sites:
		in.Table.WatchSites(in.RNG, w)
	}
	in.watched = w
	return *w
}

// inject chooses what happens at the feature that has claimed the last step.
func (in *injector) inject(f *feature.Feature) {
	if !in.run.going() {
		return
	}
	f.Injections++
	in.injected = f
	in.watched = nil
	in.caller.keepsObject = in.watch == Gaps && in.spares
	in.addRow(f)
	in.cases.list(f, true)
	if in.plan.Sweeps && f != in.plan.At && f.Injections == 1 && f.IsSwept() { // it has claimed the step only because it is new
		in.left++
		in.run.await(nothing, harnessActs, monitor.Wants{})
		return
	}
	if f.Topic == nil && (f.Kind == feature.Gap || f.Injections == 1 || !in.oneIn(4)) { // a site that is no state
		in.hold(f)
		return
	}
	switch a, w := in.faultAt(f); w.verb {
	case scenario.Delay:
		in.hold(f)
	case scenario.Do:
		in.callAt(f, a.Target)
	default:
		in.run.injectFault(a, in.afterInjection(&a))
	}
}

// breadth makes the tries of a way at a state grow more slowly than its weight, so that the lightest ways
// come before the heaviest have had many.
const breadth = 1.5

// faultAt chooses the action at a trigger, and gives the step its delay. It takes the way that the feature
// has had least for its weight, and counts that.
func (in *injector) faultAt(f *feature.Feature) (scenario.Action, *way) {
	row := f.Actions
	refused := map[*way]bool{}
	for len(refused) < len(in.ways)-1 {
		suits := func(w *way) bool { return !refused[w] }
		w, rounds := in.leastTried(row, suits)
		if row != nil && in.plan.Sweeps {
			if open := in.openWay(f, suits); open != nil {
				w, rounds = open, 0
			}
		}
		a := in.faults.action(w, in.at.It, triesAt(row, w.column)+len(in.s.Steps)*int(oneIf(row == nil)))
		if w.startsAtIt() && (!in.at.Clients || w.verb == scenario.Delay) && in.suitsAnyServer(&a) {
			a.Target = scenario.Target{Kind: scenario.It} // the scenario then fails with other seeds too
		}
		if fitted, ok := in.faults.permit(a); ok {
			a = fitted
		} else if w.verb != scenario.Do { // its operation is still to be chosen
			refused[w] = true
			continue
		}
		if f.Actions != nil {
			f.Actions.Bin(w.column).Try(true)
		}
		if !in.seen[w.column] {
			in.seen[w.column], in.actions = true, append(in.actions, w.column)
		}
		if w.soon {
			in.last().Delay = in.between(100*time.Microsecond, 10*time.Millisecond)
		} else if rounds > 0 || row == nil {
			in.last().Delay = in.delayBefore(w.action)
		}
		if f.Kind != feature.Gap && in.cases.isKind(w) && in.last().Delay == 0 {
			in.cases.attempt(f.Cases.Find(w.action.Verb), nil)
		}
		return a, w
	}
	return nothing, in.ways[0]
}

// suitsAnyServer reports whether an action may have the target "it". A change of version may only if all servers
// have that version.
func (v *variant) suitsAnyServer(a *scenario.Action) bool {
	lacksVersion := func(versions []string) bool { return !slices.Contains(versions, a.Name) }
	return fault.Actions[a.Verb].Name != fault.Version || !slices.ContainsFunc(v.Versions[:len(v.Machines)], lacksVersion)
}

// leastTried returns the way that is due in a row of the cross of states, and how often it has been
// tried there on each of its machines. Without a row it draws by weight.
func (in *injector) leastTried(row *feature.Row, suits func(*way) bool) (due *way, rounds int) {
	due, least := in.ways[0], math.Inf(1)
	for _, w := range in.ways {
		machines := 1
		if w.target == scenario.Peer {
			machines = len(in.Machines) - 1
		}
		n := triesAt(row, w.column) / machines
		turn := math.Pow(float64(n)+0.25+0.75*in.RNG.Float64(), breadth) * float64(machines) / w.weight
		if row == nil {
			turn = -math.Log(1-in.RNG.Float64()) / w.weight
		}
		if turn < least && suits(w) {
			due = w
			rounds = n
			least = turn
		}
	}
	return due, rounds
}

// delayBefore draws the time from a trigger to its action. That is mostly none.
func (in *injector) delayBefore(m *fault.Action) time.Duration {
	if m.Bare || m.Has(fault.OnGoroutine) || !in.oneIn(4) {
		return 0
	}
	return in.between(2*time.Millisecond, 300*time.Millisecond)
}

// afterInjection returns the time from a fault at a state to the next step. That mostly comes while the
// fault lasts, if it is another injection or a request.
func (in *injector) afterInjection(a *scenario.Action) time.Duration {
	lasts := max(a.For, 0)
	if in.caller.swarm == nil && in.left <= 0 || in.oneIn(3) {
		return lasts + in.between(50*time.Millisecond, time.Second)
	}
	return in.between(time.Millisecond, lasts+2*time.Millisecond)
}

// callAt makes requests at a state, one right after the other, since the state may last only for a moment.
func (in *injector) callAt(f *feature.Feature, on scenario.Target) {
	machine := in.at.It
	if on.Kind == scenario.Named {
		machine = in.indexOf(on.Names[0])
	}
	rivals := in.rivals(f, in.oneOf(1, 1, 2, 4))
	if len(rivals) == 0 {
		in.run.await(nothing, harnessActs, monitor.Wants{})
	}
	for i, o := range rivals {
		wait := harnessActs + in.between(100*time.Microsecond, time.Millisecond)
		if i == len(rivals)-1 {
			wait += o.latency()
		}
		in.rivalRequest([]*feature.Feature{f}, o, machine, wait, monitor.Wants{})
	}
}

// hold delays the goroutine that has come to a feature. Meanwhile other requests are made on its object, or
// its server gets a SIGTERM or another fault, or a timer fires.
func (in *injector) hold(f *feature.Feature) {
	rivals := in.rivalsOfDelay(f)
	further := 0
	if in.watch == Gaps && in.caller.swarm != nil && len(rivals) > 2 {
		further = in.oneOf(0, 6, 12)
	}
	busy := time.Duration(further) * 2 * (in.caller.swarm.usualLatency() + harnessActs)
	for _, o := range rivals {
		busy += o.latency() + harnessActs
	}
	a := delayBy(in.delayFor(f, busy))
	if !in.faults.mayDelay(a.By) {
		in.run.await(nothing, harnessActs, monitor.Wants{})
		return
	}
	in.cases.attempt(f.Cases.Find(anyRival), nil)
	machine := in.at.It
	callee := in.at.It
	end := in.at.Now + a.By
	if c := in.requests.last(); c != nil && c.machine >= 0 && in.oneIn(2) { // the delayed server may be one that only follows
		callee = c.machine
	}
	in.run.await(a, in.between(harnessActs, 4*harnessActs), monitor.Wants{})
	delayed := in.delayFurther(f, further, callee, end)
	for _, o := range rivals {
		if in.at.Now < end {
			in.rivalRequest(delayed, o, callee, o.latency()+harnessActs, monitor.Wants{})
		}
	}
	if len(rivals) == 0 && !in.spares && !in.oneIn(4) {
		in.run.await(in.faultDuringDelay(machine, end), harnessActs, monitor.Wants{})
	}
	if rest := end - in.at.Now; rest > 0 && (in.watch != Sites || in.oneIn(2)) {
		in.run.act(nothing, (rest + in.between(time.Millisecond, 20*time.Millisecond)).Round(100*time.Microsecond))
	}
}

func delayBy(d time.Duration) scenario.Action {
	return scenario.Action{Verb: scenario.Delay, Target: scenario.Target{Kind: scenario.It}, By: d, For: scenario.Open}
}

// delayFurther makes some requests while a goroutine is delayed at a gap, and delays them at other gaps until the
// same end. Each rival then closes a hole of all those gaps, which it returns.
func (in *injector) delayFurther(first *feature.Feature, requests, machine int, end time.Duration) []*feature.Feature {
	delayed := []*feature.Feature{first}
	for ; requests > 0 && in.run.going(); requests-- {
		o := in.caller.swarm.next(in.caller.keepsObject)
		isDelayed := slices.ContainsFunc(delayed, func(f *feature.Feature) bool { return in.owners[f] == o.declared })
		if o.removes() || isDelayed {
			continue
		}
		var w monitor.Wants
		in.Table.WatchGaps(in.RNG, &w)
		f := in.rivalRequest(delayed, o, machine, o.latency()+harnessActs, w)
		if a := delayBy((end - in.at.Now).Round(100 * time.Microsecond)); f != nil && a.By > 0 && in.faults.mayDelay(a.By) {
			f.Injections++
			in.cases.attempt(f.Cases.Find(anyRival), nil)
			delayed = append(delayed, f)
			in.run.await(a, harnessActs, monitor.Wants{})
		} else if f != nil {
			in.run.await(nothing, harnessActs, monitor.Wants{})
		}
	}
	return delayed
}

// rivalsOfDelay returns the operations to call while a goroutine is delayed at a feature.
func (in *injector) rivalsOfDelay(f *feature.Feature) []*op {
	requests := [...]int{NoRequests: 0, Background: 2, SomeRequests: 5, AllRequests: 7}[WorkloadOf(in.Spec)] // of eight delays
	switch {
	case in.RNG.Intn(8) >= requests && !(in.plan.Sweeps && f == in.plan.At):
		return nil
	case !in.faults.mayPause() || f.Kind != feature.Gap && f.Kind != feature.Written:
		return in.rivals(f, 1)
	case f.Kind == feature.Written:
		return in.rivals(f, in.oneOf(1, 2, 3, 6))
	case in.plan.Sweeps && f == in.plan.At: // a rival costs less than another run to this gap
		const mostRivals = 64
		return in.rivals(f, mostRivals)
	}
	return in.rivals(f, in.oneOf(3, 8, 16, 32))
}

// delayFor returns how long a goroutine is delayed at a feature, if the requests meanwhile take some time.
func (in *injector) delayFor(f *feature.Feature, busy time.Duration) time.Duration {
	if !in.faults.mayPause() {
		return in.between(20*time.Microsecond, preemption)
	}
	lasts := busy + in.between(time.Millisecond, 20*time.Millisecond)
	timer := in.caller.untilTimer(in.at.It)
	switch {
	case timer > 0 && !in.at.Clients && !in.oneIn(4):
		return timer + in.between(200*time.Microsecond, 5*time.Millisecond)
	case busy > 0 && lasts < longestOrdinary:
		return lasts.Round(100 * time.Microsecond)
	case f.Topic == nil && (f.Kind != feature.Gap || in.oneIn(2)):
		return in.between(200*time.Microsecond, 500*time.Millisecond) // another request, a shutdown or an election
	}
	return fault.Actions[scenario.Delay].Search.Amount.Time(in.RNG)
}

// faultDuringDelay returns a fault for the time until a delay on a machine ends. Half are a SIGTERM, which
// makes other goroutines of that machine run.
func (in *injector) faultDuringDelay(machine int, end time.Duration) scenario.Action {
	a := in.faults.timedFault(machine, func(w *way) float64 { return oneIf(w.verb == scenario.Stop && w.target == scenario.It) })
	if a.Verb == scenario.Wait || in.oneIn(2) {
		return in.faults.timedFault(machine, func(*way) float64 { return 1 })
	}
	a.By = max(a.By, (end - in.at.Now + time.Second).Round(time.Millisecond))
	return a
}

// rivals returns some operations to call at a feature, or while a goroutine is delayed there. They are
// mostly holes of its row, change state, and have to do with the latest request. The feature's own operation comes
// late, since it may finish the work of the delayed call. A removal comes last, or the others would fail.
func (in *injector) rivals(f *feature.Feature, n int) (drawn []*op) {
	const closedWeight = 0.1
	weights := make([]float64, len(in.ops))
	annotated := in.annotationShares()
	last := in.requests.last()
	for i, o := range in.ops {
		if thrift := in.size.thrift(o); thrift < 1 && in.RNG.Float64() > thrift { // a weight would only put it last
			continue
		}
		weights[i] = o.Weight * in.effect(o) * (0.25 + in.chance(o))
		if last != nil && !o.meets(last.op) {
			weights[i] *= strangerWeight
		}
		need := 1.0
		if b := f.Actions.Find(callPrefix + o.Name); b != nil {
			need = b.Need()
		} else if f.Kind == feature.Gap {
			need = f.Cases.Find(o.Name).Need()
		}
		if annotated != nil && f.Kind == feature.Written {
			weights[i] *= unannotatedWeight + annotated[i] + 0.05*oneIf(o.isGlobal())
		}
		weights[i] *= closedWeight + need
	}
	var own, remover []*op
	for ; n > 0; n-- {
		winner := feature.Draw(in.RNG, in.ops, func(o *op) float64 { return weights[o.index] })
		if winner == nil {
			break
		}
		weights[winner.index] = 0
		if winner.declared == in.owners[f] && !winner.removes() {
			own = []*op{winner}
		} else if !winner.removes() {
			drawn = append(drawn, winner)
		} else if !in.spares && (len(drawn) < 2 && n == 1 || in.oneIn(3)) { // it may erase what the others have broken
			remover = []*op{winner}
		}
	}
	for i := range drawn { // one rival may undo what another would break, so the heaviest must not always be first
		j := in.RNG.Intn(i + 1)
		drawn[i], drawn[j] = drawn[j], drawn[i]
	}
	return slices.Concat(drawn, own, remover)
}

// rivalRequest makes a request at a state, or while goroutines are delayed at some features. It is on the object
// of the request before, and needs no other request. It returns the wanted feature that has claimed the next step, or
// nil.
func (in *injector) rivalRequest(during []*feature.Feature, o *op, machine int, wait time.Duration, w monitor.Wants) *feature.Feature {
	object, step := in.requests.focus, len(in.s.Steps)-1
	if c := in.requests.last(); c != nil {
		object = c.object
	}
	args := in.caller.args.draw(o, object)
	if c := in.requests.configured(object); len(c) > 0 && slices.Equal(args, c[0].args) { // the rival would change nothing
		args = in.caller.args.draw(o, object)
	}
	claimant := in.run.await(in.caller.requestOf(o, args, machine), wait, w)
	if c := in.requests.byStep[step]; c != nil {
		for _, f := range during {
			if f.Kind == feature.Gap {
				in.cases.attempt(f.Cases.Find(o.Name), c)
			} else if f.Actions != nil {
				in.cases.attempt(f.Actions.Bin(callPrefix+o.Name), c)
			}
		}
	}
	return claimant
}

// openWay draws a kind of fault that a place has not had yet, or returns nil. Crashes come first, since a
// machine that is in the middle of something has the most to lose by them.
func (in *injector) openWay(f *feature.Feature, suits func(*way) bool) *way {
	const crashWeight = 4
	return feature.Draw(in.RNG, in.ways, func(w *way) float64 {
		return oneIf(in.cases.isKind(w) && suits(w)) * f.Cases.Find(w.action.Verb).Need() * w.weight * (1 + crashWeight*oneIf(abrupt(w.action)))
	})
}
