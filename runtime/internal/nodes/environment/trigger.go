//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A watch counts the visits of protocol states for triggers, such as "when role becomes Leader, 2nd time". The counts
// restart at the end of each cue, which is a Wait or When step. A trigger "comes" at the visit for which it waits.
type watch struct {
	pending    int           // the index of the When step whose visits are being counted, or noStep
	visitsLeft int           // how many more visits its trigger needs
	cameOn     course.Set    // the node at which that trigger has come; empty until then
	it         course.Set    // the node that steps mean by "it": cameOn of the latest When step that has ended
	inCue      bool          // the current step is a cue
	cueBegan   time.Duration // then, on the network's clock
	stepsOver  bool          // all steps have been taken

	hearsChecks bool // a trigger or the guide may need the visits of checks

	delay      time.Duration // for which to hold the goroutine whose visit is the trigger's
	hasDelayed bool          // that has happened, and its step has yet to be taken

	epoch  uint64       // increases whenever the counts restart
	visits []visitCount // indexed by State.Index
	last   [course.MaxNodes]lastStates
}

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
	epoch  uint64 // the counts are stale unless this equals watch.epoch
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
func (w *World) listen() {
	w.watchNext()
	awaitsPlace := slices.ContainsFunc(w.course.Steps, func(s course.Step) bool { return s.Trigger.InCode })
	needsPoints := awaitsPlace || w.pace.Preempt > 0 || (w.guide != nil && w.guide.Delays())
	if needsPoints && w.Scheduler != nil {
		w.Scheduler.Listen(w.onPoint)
	}
	hasTrigger := slices.ContainsFunc(w.course.Steps, func(s course.Step) bool { return s.Verb == course.When })
	needsVisits := hasTrigger || (w.guide != nil && w.guide.Watches())
	if !needsVisits {
		return
	}
	w.watch.hearsChecks = hasTrigger || w.guide.WatchesChecks()
	for id := range w.machines {
		if last := &w.watch.last[id]; last.byTopic == nil {
			last.byTopic = make([]*states.State, len(w.States.Topics))
		}
	}
	w.listener.Kinds = probe.VisitPlace | probe.VisitValue | probe.VisitRecord | probe.VisitBin
	if w.watch.hearsChecks || w.States.MixesChecks {
		w.listener.Kinds |= probe.VisitHeld | probe.VisitAgreement
	}
	probe.Run{}.Listen(&w.listener)
}

// watchNext restarts the counts for the next cue. Visits during the actions before that cue count too.
func (w *World) watchNext() {
	w.watch.epoch++
	w.watch.inCue = false
	w.watch.cameOn = 0
	w.watch.pending = noStep
	i := w.nextCue()
	if i != noStep && w.course.Steps[i].Verb == course.When {
		w.watch.pending = i
		w.watch.visitsLeft = w.course.Steps[i].Trigger.Nth
	}
}

// nextCue returns the index of the first cue that has not begun, or noStep.
func (w *World) nextCue() int {
	for i := w.Tally.Events; i < len(w.course.Steps); i++ {
		if w.course.Steps[i].IsCue() {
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
func (w *World) isRepeat(group int, bins uint64) bool {
	p := w.running
	if p == nil {
		return true
	}
	latest := &p.samples[group%len(p.samples)]
	if now := (sample{group, bins}); *latest != now {
		*latest = now
		return false
	}
	return !w.countsRepeats()
}

// countsRepeats reports whether a trigger counts the visits that change nothing.
func (w *World) countsRepeats() bool {
	t := w.pendingTrigger()
	return t != nil && !t.Becomes
}

// onVisit is called when the program passes an annotation. It ignores calls from checks and String methods, which
// belong to no node.
func (w *World) onVisit(v probe.Visit) {
	p := w.running
	if p == nil || p.ended {
		return
	}
	settled := &p.settled[uint(v.ID)%uint(len(p.settled))]
	if *settled == v && !w.countsRepeats() {
		return
	}
	topic := w.States.TopicOf(v.ID)
	if topic == nil || topic.Kind == states.Check && !w.watch.hearsChecks {
		return
	}
	if topic.Kind == states.Lasting && !topic.HasNamesakes() {
		*settled = v
	}
	node, value := p.ID(), v.Value
	if v.Kind == probe.VisitAgreement { // a trigger cannot wait for the value of a check
		value = 0
	}
	last := &w.watch.last[node]
	previous := last.byTopic[topic.Index]
	state := previous
	if previous == nil || previous.Rank != value { // a repeated value needs no lookup
		state = w.States.StateOf(topic, value)
		last.set(state)
		w.Ledger.noteVisit(state)
	}
	changed := state != previous
	if changed && (topic.Kind == states.Lasting || topic.Kind == states.Record) {
		w.deeds++
	}
	if t := w.pendingTrigger(); t != nil && matches(t, state, changed) {
		w.countVisit(node)
	}
	// A lasting value, such as a role, is news to the guide only when it changes.
	isNews := changed || topic.Kind != states.Lasting
	if w.guide != nil && isNews {
		visits := w.watch.counter(state, node)
		*visits++
		w.guide.Visit(state, node)
	}
	if w.watch.delay != 0 {
		// Another goroutine may come between two points of a sample, and then neither sample is the latest.
		clear(p.samples[:])
		p.awaitDelay(topic.Name)
		clear(p.samples[:])
	}
}

// counter returns the counter of a node's visits to a state since the latest cue.
func (wa *watch) counter(s *states.State, node int) *int32 {
	for len(wa.visits) <= s.Index {
		wa.visits = append(wa.visits, visitCount{})
	}
	return wa.visits[s.Index].of(node, wa.epoch)
}

// pendingTrigger returns the trigger whose visits are being counted, or nil.
func (w *World) pendingTrigger() *course.Trigger {
	if w.watch.pending == noStep {
		return nil
	}
	return &w.course.Steps[w.watch.pending].Trigger
}

// matches reports whether a trigger waits for a visit. Changed says whether the node had another value before.
func matches(t *course.Trigger, s *states.State, changed bool) bool {
	return t.Name == s.Topic.Name && s.Has(t.Value) && (changed || !t.Becomes)
}

// countVisit counts a visit that matches the pending trigger, unless that waits on other nodes.
func (w *World) countVisit(node int) {
	resolved := w.course.Steps[w.watch.pending]
	resolved.Resolve(w.watch.it, w.all())
	if !resolved.Nodes.Has(node) {
		return
	}
	w.watch.visitsLeft--
	if w.watch.visitsLeft <= 0 {
		w.fireTrigger(w.watch.pending, node)
	}
}

// fireTrigger notes that the trigger of the step at index cue has come. The following steps act only after the node has
// returned, so a fault that is to interrupt the node has to be planned here.
func (w *World) fireTrigger(cue, node int) {
	w.watch.pending = noStep
	w.watch.cameOn = course.Only(node)
	w.Tally.Came = append(w.Tally.Came, Arrival{cue, node, w.network.clock})
	w.traceArrival(cue, node)
	later := w.course.Steps[cue+1:]
	if len(later) == 0 || !later[0].AtVisit || w.isMoved(cue+1) || !w.admit(&later[0]) {
		return
	}
	w.weighFault(&later[0])
	switch s, m := later[0], &w.machines[node]; {
	case s.Verb == course.Delay:
		w.watch.delay = s.By
	case s.Verb != course.Kill:
		s.Nodes = course.Only(node)
		w.addTrouble(s, cue+1)
	case m.admitCrash():
		m.planned = s.Crash
		m.plannedBy = cue + 1
		m.crashIsDue = !m.crashAwaitsCall()
	}
}

// mustStop reports whether the current step has to end early, because the run is over or the step's trigger has come.
func (w *World) mustStop() bool { return w.over || (w.watch.inCue && w.watch.hasCome()) }

// await lets time pass until the trigger of the current step has come, and reports whether it has.
func (w *World) await(patience time.Duration) bool {
	w.wait(patience)
	w.watch.it = w.watch.cameOn
	return w.watch.it != 0
}

// CanStrike reports whether the current visit can become the trigger of the next cue. No other cue may lie between the
// visit and the end of the course, because it would restart the counts in a replay.
func (w *World) CanStrike() bool {
	hasTrigger := w.watch.hasCome() || w.watch.pending != noStep
	if w.over || w.watch.stepsOver || hasTrigger {
		return false
	}
	if w.watch.inCue { // Strike can replace this wait only if it is the last step
		return w.Tally.Events == len(w.course.Steps)
	}
	return w.nextCue() == noStep
}

// Strike appends a trigger for the current visit to the course, and then the actions. If the visit interrupts a
// wait, the trigger takes the place of that wait.
func (w *World) Strike(s *states.State, node int, actions []course.Step) {
	w.strike(course.Trigger{
		Name:    s.Topic.Name,
		Value:   s.Value,
		Becomes: s.Topic.Kind == states.Lasting,
		Nth:     int(*w.watch.counter(s, node)),
	}, node, actions)
}

func (w *World) strike(t course.Trigger, node int, actions []course.Step) {
	c := w.course
	if w.watch.inCue {
		c.Steps = c.Steps[:len(c.Steps)-1]
		w.watch.it = course.Only(node)
	}
	cue := len(c.Steps)
	c.Steps = append(c.Steps, course.Step{Verb: course.When, Nodes: course.Only(node), Trigger: t})
	c.Steps = append(c.Steps, actions...)
	w.noteChange(cue)
	w.fireTrigger(cue, node)
}
