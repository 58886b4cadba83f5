//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/clock"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// Triggers counts the visits of protocol states for triggers, such as "when role becomes Leader, 2nd time". The counts
// restart at the end of each cue, which is a Wait or When step. A trigger "comes" at the visit for which it waits.
type Triggers struct {
	watch
	listener probe.Listener

	epoch  uint64       // increases whenever the counts restart
	visits []visitCount // indexed by State.Index
	last   [course.MaxNodes]lastStates

	clocks    *clock.Clocks
	current   *current
	faults    *faults
	learned   *Learned
	ledger    *Ledger
	options   *Options
	places    *Places
	processes *Processes
	scheduler *goroutines.Scheduler
	tally     *Tally
	timeline  *timeline
	turn      *turn
	verdict   *Verdict
}

// A watch is how far a run has got with its cues.
type watch struct {
	pending    int           // the index of the When step whose visits are being counted, or noStep
	visitsLeft int           // how many more visits its trigger needs
	cameOn     course.Set    // the node at which that trigger has come; empty until then
	it         course.Set    // the node that steps mean by "it": cameOn of the latest When step that has ended
	inCue      bool          // the current step is a cue
	cueBegan   time.Duration // then, on the network's clock
	stepsOver  bool          // all steps have been taken

	hearsChecks bool // a trigger or the guide may need the visits of checks

	delay      time.Duration // by which to delay the goroutine whose visit is the trigger's
	hasDelayed bool          // that has happened, and its step has yet to be taken
}

func (tg *Triggers) init() {
	tg.listener = probe.Listener{Visit: tg.onVisit, IsRepeat: tg.isRepeat, Tuples: true, Serial: true}
}

func (tg *Triggers) reset() { tg.watch = watch{pending: noStep} }

// lastStates has the state that a process has visited last for each topic. The lists spare the runs a pass over all
// topics, of which a process may visit few.
type lastStates struct {
	byTopic          []*states.State // indexed by Topic.Index
	lasting, passing []int           // the visited topics of the kind states.Lasting, and the others
}

func (l *lastStates) set(s *states.State) {
	switch i := s.Topic.Index; {
	case l.byTopic[i] != nil:
	case s.Topic.Kind == states.Lasting:
		l.lasting = append(l.lasting, i)
	default:
		l.passing = append(l.passing, i)
	}
	l.byTopic[s.Topic.Index] = s
}

func (l *lastStates) clear() {
	l.lasting = append(l.lasting, l.passing...)
	for _, i := range l.lasting {
		l.byTopic[i] = nil
	}
	l.lasting, l.passing = l.lasting[:0], l.passing[:0]
}

// noStep takes the place of the index of a step that does not exist.
const noStep = -1

// hasCome reports whether the trigger of the current or next cue has come.
func (wa *watch) hasCome() bool { return wa.cameOn != 0 }

// A visitCount counts the visits of one state since the latest cue, so that Strike can write a trigger for a visit.
type visitCount struct {
	epoch  uint64 // the counts are stale unless this equals Triggers.epoch
	byNode [course.MaxNodes]int32
}

// of returns the counter of a node's visits.
func (v *visitCount) of(node int, epoch uint64) *int32 {
	if v.epoch != epoch {
		*v = visitCount{epoch: epoch}
	}
	return &v.byNode[node]
}

// listen makes annotations and places call the world, if the run depends on them.
func (tg *Triggers) listen() {
	tg.watchNext()
	awaitsPlace := slices.ContainsFunc(tg.current.course.Steps, func(s course.Step) bool { return s.Trigger.InCode })
	needsPoints := awaitsPlace || tg.current.pace.Preempt > 0 || (tg.current.guide != nil && tg.current.guide.Delays())
	if needsPoints && tg.scheduler != nil {
		tg.scheduler.Listen(tg.places.onPoint)
	}
	hasTrigger := slices.ContainsFunc(tg.current.course.Steps, func(s course.Step) bool { return s.Verb == nemesis.When })
	needsVisits := hasTrigger || (tg.current.guide != nil && tg.current.guide.Watches())
	if !needsVisits {
		return
	}
	tg.hearsChecks = hasTrigger || tg.current.guide.WatchesChecks()
	for id := range tg.processes.machines {
		if last := &tg.last[id]; last.byTopic == nil {
			last.byTopic = make([]*states.State, len(tg.learned.States.Topics))
		}
	}
	tg.listener.Kinds = probe.VisitPlace | probe.VisitValue | probe.VisitRecord | probe.VisitBin
	if tg.hearsChecks || tg.learned.States.MixesChecks {
		tg.listener.Kinds |= probe.VisitTrue | probe.VisitAgreement
	}
	probe.Run{}.Listen(&tg.listener)
}

// watchNext restarts the counts for the next cue. Visits during the actions before that cue count too.
func (tg *Triggers) watchNext() {
	tg.epoch++
	tg.inCue = false
	tg.cameOn = 0
	tg.pending = noStep
	i := tg.nextCue()
	if i != noStep && tg.current.course.Steps[i].Verb == nemesis.When {
		tg.pending = i
		tg.visitsLeft = tg.current.course.Steps[i].Trigger.Nth
	}
}

// nextCue returns the index of the first cue that has not begun, or noStep.
func (tg *Triggers) nextCue() int {
	for i := tg.tally.Events; i < len(tg.current.course.Steps); i++ {
		if tg.current.course.Steps[i].IsCue() {
			return i
		}
	}
	return noStep
}

// A sample is the bins of the points of a covergroup, as [probe.Listener.IsRepeat] reports them.
type sample struct {
	group int
	bins  uint64
}

// isRepeat reports whether onVisit can do without a sample: the running node has had the same before, and no trigger
// counts visits that change nothing.
func (tg *Triggers) isRepeat(group int, bins uint64) bool {
	p := tg.turn.running
	if p == nil {
		return true
	}
	latest := &p.samples[group%len(p.samples)]
	if now := (sample{group, bins}); *latest != now {
		*latest = now
		return false
	}
	return !tg.countsRepeats()
}

// countsRepeats reports whether a trigger counts the visits that change nothing.
func (tg *Triggers) countsRepeats() bool {
	t := tg.pendingTrigger()
	return t != nil && !t.Becomes
}

// onVisit is called when the program passes an annotation. It ignores calls from checks and String methods, which
// belong to no node.
func (tg *Triggers) onVisit(v probe.Visit) {
	p := tg.turn.running
	if p == nil || p.ended {
		return
	}
	settled := &p.settled[uint(v.ID)%uint(len(p.settled))]
	if *settled == v && !tg.countsRepeats() {
		return
	}
	topic := tg.learned.States.TopicOf(v.ID)
	if topic == nil || topic.Kind == states.Check && !tg.hearsChecks {
		return
	}
	if topic.Kind == states.Lasting && !topic.HasNamesakes() {
		*settled = v
	}
	node, value := p.ID(), v.Value
	if v.Kind == probe.VisitAgreement { // a trigger cannot wait for the value of a check
		value = 0
	}
	last := &tg.last[node]
	previous := last.byTopic[topic.Index]
	state := previous
	if previous == nil || previous.Rank != value { // a repeated value needs no lookup
		state = tg.learned.States.StateOf(topic, value)
		last.set(state)
		tg.ledger.noteVisit(state)
	}
	changed := state != previous
	if changed && (topic.Kind == states.Lasting || topic.Kind == states.Record) {
		tg.current.deeds++
	}
	if t := tg.pendingTrigger(); t != nil && matches(t, state, changed) {
		tg.countVisit(node)
	}
	// A lasting value, such as a role, is news to the guide only when it changes.
	isNews := changed || topic.Kind != states.Lasting
	if tg.current.guide != nil && isNews {
		visits := tg.counter(state, node)
		*visits++
		tg.current.guide.Visit(state, node)
	}
	if tg.delay != 0 {
		// Another goroutine may come between two points of a sample, and then neither sample is the latest.
		clear(p.samples[:])
		p.awaitDelay(topic.Name)
		clear(p.samples[:])
	}
}

// counter returns the counter of a node's visits to a state since the latest cue.
func (tg *Triggers) counter(s *states.State, node int) *int32 {
	for len(tg.visits) <= s.Index {
		tg.visits = append(tg.visits, visitCount{})
	}
	return tg.visits[s.Index].of(node, tg.epoch)
}

// pendingTrigger returns the trigger whose visits are being counted, or nil.
func (tg *Triggers) pendingTrigger() *course.Trigger {
	if tg.pending == noStep {
		return nil
	}
	return &tg.current.course.Steps[tg.pending].Trigger
}

// matches reports whether a trigger waits for a visit. Changed says whether the node had another value before.
func matches(t *course.Trigger, s *states.State, changed bool) bool {
	return t.Name == s.Topic.Name && s.Has(t.Value) && (changed || !t.Becomes)
}

// countVisit counts a visit that matches the pending trigger, unless that waits on other nodes.
func (tg *Triggers) countVisit(node int) {
	resolved := tg.current.course.Steps[tg.pending]
	resolved.Resolve(tg.it, tg.current.all())
	if !resolved.Nodes.Has(node) {
		return
	}
	tg.visitsLeft--
	if tg.visitsLeft <= 0 {
		tg.fireTrigger(tg.pending, node)
	}
}

// fireTrigger notes that the trigger of the step at index cue has come. The following steps act only after the node has
// returned, so a fault that is to interrupt the node has to be planned here.
func (tg *Triggers) fireTrigger(cue, node int) {
	tg.pending = noStep
	tg.cameOn = course.Only(node)
	tg.tally.Came = append(tg.tally.Came, Arrival{cue, node, tg.clocks.Now()})
	tg.timeline.traceArrival(cue, node)
	later := tg.current.course.Steps[cue+1:]
	if len(later) == 0 || !later[0].AtVisit || tg.options.isMoved(cue+1) || !tg.faults.admit(&later[0]) {
		return
	}
	tg.faults.weighFault(&later[0])
	switch s, m := later[0], &tg.processes.machines[node]; {
	case s.Verb == nemesis.Delay:
		tg.delay = s.By
	case s.Verb != nemesis.Kill:
		s.Nodes = course.Only(node)
		tg.faults.addTrouble(s, cue+1)
	case m.admitCrash():
		m.planned = s.Crash
		m.plannedBy = cue + 1
		m.crashIsDue = !m.crashAwaitsCall()
	}
}

// mustStop reports whether the current step has to end early, because the run is over or the step's trigger has come.
func (tg *Triggers) mustStop() bool { return tg.verdict.over || (tg.inCue && tg.hasCome()) }

// leave is called at the end of a run.
func (tg *Triggers) leave() {
	probe.Run{}.Unlisten(&tg.listener)
	tg.current.course = nil
	tg.current.guide = nil
	tg.current.lastTask = 0
	tg.inCue = false
}
