//go:build go1.26

package world

import (
	"slices"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/states"
	"github.com/ijongo/ijongo/runtime/internal/step"
)

// A watch follows the visits of states between one cue and the next.
type watch struct {
	next  int      // the index of the next cue if that is a trigger that has yet to come, or -1
	left  int      // visits until it comes
	came  step.Set // the node at which it has come
	it    step.Set // the node of the latest trigger whose step has been taken
	waits bool     // the current step is a cue, which ends when the trigger comes
	ended bool     // all steps have been taken

	cues   uint64                         // in the life of the world
	visits []visitCount                   // by state
	latest [step.MaxNodes][]*states.State // of each node's process, by topic
}

// A visitCount counts the visits of a state that a guide has heard of since a cue.
type visitCount struct {
	cue    uint64
	byNode [step.MaxNodes]int32
}

// listen makes annotations call the world, if the run depends on them.
func (w *World) listen() {
	w.watchNext()
	hasTrigger := slices.ContainsFunc(w.course.Steps, func(s step.Step) bool { return s.Verb == step.When })
	if !hasTrigger && (w.guide == nil || !w.guide.Watches()) {
		return
	}
	for id := range w.machines {
		if w.watch.latest[id] == nil {
			w.watch.latest[id] = make([]*states.State, len(w.States.Topics))
		}
	}
	ijon.Run{}.Listen(w.hear)
}

// watchNext begins to count visits for the next cue. The steps before that cue may make them already.
func (w *World) watchNext() {
	x := &w.watch
	x.cues++
	x.waits = false
	x.came = 0
	x.next = -1
	if i := w.nextCue(); i >= 0 && w.course.Steps[i].Verb == step.When {
		x.next = i
		x.left = w.course.Steps[i].Trigger.Nth
	}
}

// nextCue returns the index of the first cue that has not begun, or -1.
func (w *World) nextCue() int {
	for i := w.Tally.Events; i < len(w.course.Steps); i++ {
		if w.course.Steps[i].IsCue() {
			return i
		}
	}
	return -1
}

// hear takes a visit. It ignores the visits of checks and String methods, which belong to no node.
func (w *World) hear(id ijon.ID, value uint64) {
	p := w.running
	topic := w.States.TopicOf(id)
	if p == nil || p.ended || topic == nil {
		return
	}
	node := p.ID()
	latest := &w.watch.latest[node][topic.Index]
	changed := false
	if *latest == nil || (*latest).Rank != value {
		s := w.States.StateOf(topic, value)
		changed = s != *latest
		*latest = s
		w.Ledger.noteVisit(s)
	}
	if w.watch.next >= 0 {
		w.match(*latest, node, changed)
	}
	if w.guide != nil && (changed || topic.Kind != states.Lasting) {
		*w.watch.count(*latest, node)++
		w.guide.Visit(*latest, node)
	}
}

// count returns how often a node has visited a state since the latest cue.
func (x *watch) count(s *states.State, node int) *int32 {
	for len(x.visits) <= s.Index {
		x.visits = append(x.visits, visitCount{})
	}
	v := &x.visits[s.Index]
	if v.cue != x.cues {
		*v = visitCount{cue: x.cues}
	}
	return &v.byNode[node]
}

// match counts a visit for the next trigger.
func (w *World) match(s *states.State, node int, changed bool) {
	x := &w.watch
	cue := &w.course.Steps[x.next]
	if t := &cue.Trigger; t.Name != s.Topic.Name || !s.Has(t.Value) || t.Becomes && !changed {
		return
	}
	on := *cue
	if on.Resolve(x.it, w.all()); !on.Nodes.Has(node) {
		return
	}
	if x.left--; x.left <= 0 {
		w.come(x.next, node)
	}
}

// come notes that the trigger of a step has come. The node's task goes on, unless the next step crashes it there.
func (w *World) come(cue, node int) {
	w.watch.next = -1
	w.watch.came = step.Only(node)
	w.Tally.Came = append(w.Tally.Came, Arrival{cue, node, w.network.clock})
	w.traceArrival(cue, node)
	if later := w.course.Steps[cue+1:]; len(later) > 0 && later[0].AtVisit {
		m := &w.machines[node]
		m.coming = later[0].Crash
		m.comingOf = cue + 1
		m.doomed = m.coming.Before == step.NoCall
	}
}

// stops reports whether a step has to end before the next task of a node.
func (w *World) stops() bool { return w.over || w.watch.waits && w.watch.came != 0 }

// await lets time pass until the trigger of the current step has come, and reports whether it has.
func (w *World) await() bool {
	w.wait(step.Patience * w.spec.Timeout)
	w.watch.it = w.watch.came
	return w.watch.it != 0
}

// CanStrike reports whether the current visit can become the trigger of the next cue.
func (w *World) CanStrike() bool {
	x := &w.watch
	isLastStep := w.Tally.Events == len(w.course.Steps)
	return !w.over && !x.ended && x.came == 0 && x.next < 0 && (isLastStep || !x.waits && w.nextCue() < 0)
}

// Strike appends a trigger for the current visit to the course, and then some actions. If the visit interrupts a
// wait, the trigger takes the place of that wait.
func (w *World) Strike(s *states.State, node int, actions []step.Step) {
	c := w.course
	if w.watch.waits {
		c.Steps = c.Steps[:len(c.Steps)-1]
		w.watch.it = step.Only(node)
	}
	cue := len(c.Steps)
	c.Steps = append(c.Steps, step.Step{Verb: step.When, Nodes: step.Only(node), Trigger: step.Trigger{
		Name:    s.Topic.Name,
		Value:   s.Value,
		Becomes: s.Topic.Kind == states.Lasting,
		Nth:     int(*w.watch.count(s, node)),
	}})
	c.Steps = append(c.Steps, actions...)
	w.noteChange(cue)
	w.come(cue, node)
}
