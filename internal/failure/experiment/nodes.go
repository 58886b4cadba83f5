package experiment

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/failure/cause"
	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// This file has the experiments on a failure of nodes. Their steps already name single messages, calls and places.

// nodeExaminations are like examinations.
var nodeExaminations = []examination{
	{"leaving out the delay", []scenario.Verb{scenario.Delay, scenario.Stall, scenario.Fail, scenario.SlowDisk, scenario.FailDisk}, (*inquiry).nodeTrouble},
	{"moving the crash", []scenario.Verb{scenario.Kill, scenario.PowerCut}, (*inquiry).nodeCrash},
	{"letting messages pass", []scenario.Verb{
		scenario.Lose, scenario.Postpone, scenario.Duplicate, scenario.Reorder, scenario.Partition, scenario.Block, scenario.Hold,
	}, (*inquiry).nodeMessage},
	{"leaving out the lie", []scenario.Verb{
		scenario.Change, scenario.Omit, scenario.Repeat, scenario.Withhold, scenario.Replay, scenario.Forward, scenario.Impersonate,
	}, (*inquiry).nodeLie},
	{"leaving out the pause", []scenario.Verb{scenario.Pause}, (*inquiry).nodeTrouble},
}

// diagnoseNodes finds the suspects first, because their sample says which steps are needed.
func (q *inquiry) diagnoseNodes() {
	q.try("comparing failing and passing runs", func() {
		sample := cause.SampleNodes(q.lab, q.Scenario)
		q.Needed = sample.Needed
		q.Needless = sample.Needless
		q.Suspects = trait.OnePerFunction(trait.ContrastNodes(sample.Failing, sample.Passing))
		q.Sample = Sample{Failing: len(sample.Failing), Passing: len(sample.Passing)}
	})
	q.findCauses(nodeExaminations)
	q.Causes = q.Confirmed() // any change sends the rest of a run another way, so the others are mostly luck
	q.try("leaving out all faults", func() {
		if len(q.Confirmed()) == 0 && q.Sample.Failing > 0 && q.failsOnce(variant{scenario: edit.Faultless(q.Scenario)}) {
			q.note("The run fails without any fault.")
		}
	})
}

// points returns the run of a variant with its points, and reports whether it has the failure.
func (q *inquiry) points(v variant) (*wire.Played, bool) {
	v.Trail = true
	o := q.lab.One(v.inLab())
	if o.Played == nil {
		return new(wire.Played), false
	}
	return o.Played, q.lab.Same(o)
}

func placeAt(p *wire.Played, point wire.Point, role, what string) Place {
	stack := trait.Shorten(p.CallersOf(point))
	// The harness only passes a call of the library on, as a transport does.
	isInHarness := func(f wire.Frame) bool { return strings.Contains(f.Pos, "_test.go:") }
	for i := 1; i < len(stack); i++ {
		if isInHarness(stack[i-1]) && !isInHarness(stack[i]) {
			stack = stack[i:]
			break
		}
	}
	return Place{Role: role, At: point.At, Machine: point.Machine, What: what, Stack: stack}
}

// marksOf returns the indexes of the points at which a step has acted on a node.
func marksOf(p *wire.Played, step int) (marks []int) {
	for i, point := range p.Trail {
		if point.Kind == wire.PointActed && point.Step == step {
			marks = append(marks, i)
		}
	}
	return marks
}

// nodeTrouble names the goroutine, the callback or the sync that a step holds up or lets fail.
func (q *inquiry) nodeTrouble(step int) *Cause {
	p, _ := q.points(q.unchanged())
	marks := marksOf(p, step)
	if len(marks) == 0 {
		return nil
	}
	s := q.Scenario.Steps[step]
	mark := p.Trail[marks[0]]
	c := &Cause{Kind: Delay, Step: step, Change: "if it does not wait"}
	role := "waits"
	switch s.Verb {
	case scenario.Delay:
		c.Sentence = fmt.Sprintf("a goroutine of %s has to wait at %s, here for %v", mark.Machine, s.When.State, s.By)
	case scenario.Stall:
		c.Sentence = fmt.Sprintf("the callback %s of %s has to wait", s.Name, mark.Machine)
	case scenario.SlowDisk:
		c.Sentence = fmt.Sprintf("a sync of %s has to be slow, here by %v", mark.Machine, s.By)
	case scenario.Pause:
		c.Sentence = "node " + mark.Machine + " has to be paused"
		c.Change = "without the pause"
	default:
		c.Kind = Error
		c.Sentence = fmt.Sprintf("a call of %s has to fail", mark.Machine)
		c.Change = "if it succeeds"
		role = "fails"
	}
	if mark.Stack != 0 {
		c.Places = []Place{placeAt(p, mark, role, s.Action.String())}
	}
	return q.confirm(c, q.unchanged(), q.without(step))
}

// nodeLie names the first message on which a lie acts.
func (q *inquiry) nodeLie(step int) *Cause {
	p, _ := q.points(q.unchanged())
	i := slices.IndexFunc(p.Trail, func(point wire.Point) bool {
		return point.Step == step && point.Kind == q.Scenario.Steps[step].Verb.String()
	})
	if i < 0 {
		return nil
	}
	first := p.Trail[i]
	c := &Cause{Kind: Message, Step: step, Change: "without that lie"}
	c.Sentence = fmt.Sprintf("the faulty node %s has to %s", first.Machine, q.Scenario.Steps[step].Action)
	if first.Stack != 0 {
		c.Places = []Place{placeAt(p, first, "sent", fmt.Sprintf("%s, to %s", first.Data, first.To))}
	}
	return q.confirm(c, q.unchanged(), q.without(step))
}

// fates has what becomes of a message, by the kind of its point.
var fates = map[string]string{
	scenario.Lose.String(): "lost", scenario.Postpone.String(): "late", scenario.Reorder.String(): "late", scenario.Duplicate.String(): "duplicated",
}

// nodeMessage finds the kinds of message that the fault of a step has to meet. A lasting fault meets many.
func (q *inquiry) nodeMessage(step int) *Cause {
	s := q.Scenario.Steps[step]
	met := func(p *wire.Played) []wire.Point {
		return slices.DeleteFunc(slices.Clone(p.Trail), func(point wire.Point) bool { return point.Step != step || fates[point.Kind] == "" })
	}
	only := func(names []string, others bool) variant {
		return variant{q.Scenario, wire.Experiment{Selective: true, Step: step, Messages: names, OtherMessages: others}}
	}
	failing := q.unchanged()
	passing := q.without(step)
	isLasting := !s.Verb.TakesMessages() || s.Every != ""
	if isLasting {
		failing = only(nil, true)
	}
	p, fails := q.points(failing)
	if !fails {
		return nil
	}
	names := namesOf(met(p))
	if isLasting {
		for _, name := range slices.Backward(slices.Clone(names)) {
			rest := slices.DeleteFunc(slices.Clone(names), func(other string) bool { return other == name })
			if q.failsOnce(only(rest, false)) {
				names = rest
			}
		}
		failing = only(names, false)
		if p, fails = q.points(failing); !fails {
			return nil
		}
	}
	messages := met(p)
	if len(messages) == 0 {
		return nil
	}
	first := messages[0]
	fate := fates[first.Kind]
	c := &Cause{Kind: Message, Step: step, Change: "without that step"}
	c.Sentence = fmt.Sprintf("the %s from %s to %s has to be %s", first.Name, first.Machine, first.To, fate)
	if len(messages) > 1 {
		c.Sentence = fmt.Sprintf("%s messages have to be %s, here %d by %q", strings.Join(namesOf(messages), " and "), fate, len(messages), s.Action)
	}
	c.Places = []Place{placeAt(p, first, fate, fmt.Sprintf("%s, to %s", first.Data, first.To))}
	return q.confirm(c, failing, passing)
}

func namesOf(messages []wire.Point) (names []string) {
	for _, m := range messages {
		if !slices.Contains(names, m.Name) {
			names = append(names, m.Name)
		}
	}
	return names
}

// nodeCrash finds the writes that a power cut has to lose, or else the calls between which a crash does its harm.
func (q *inquiry) nodeCrash(step int) *Cause {
	p, _ := q.points(q.unchanged())
	marks := marksOf(p, step)
	if len(marks) == 0 {
		return nil
	}
	killed := variant{scenario: edit.Killed(q.Scenario, step)}
	if q.Scenario.Steps[step].Verb == scenario.PowerCut && !q.failsOnce(killed) {
		for _, mark := range slices.Backward(marks) {
			if c := nodeLoss(p, mark); c != nil {
				c.Step = step
				return q.confirm(c, q.unchanged(), killed)
			}
		}
	}
	c := &Cause{Kind: Crash, Step: step, Change: "without the crash", Sentence: "several nodes have to crash"}
	if len(marks) == 1 {
		q.crashWindow(c, p.Trail[:marks[0]+1])
	}
	return q.confirm(c, q.unchanged(), q.without(step))
}

// nodeLoss names the latest write that a power cut loses, and the sync of it that the power cut has interrupted, if
// any. The power cut is the mark at an index of the trail. The result is nil if all writes are synced.
func nodeLoss(p *wire.Played, mark int) *Cause {
	cut := p.Trail[mark]
	calls := callsOf(cut.Machine, p.Trail[:mark])
	if len(calls) == 0 {
		return nil
	}
	last := calls[len(calls)-1]
	lost := lastUnsynced(calls)
	isInterrupted := false
	if last.Kind == "sync" {
		unended := lastUnsynced(calls[:len(calls)-1])
		isInPlaceOfSync := slices.Equal(p.CallersOf(last), p.CallersOf(cut))
		isInterrupted = isInPlaceOfSync && unended != lost
		// The trail does not show when a slow sync ends.
		mayBeRunning := lost < 0 && last.At == p.Trail[mark-1].At
		if isInterrupted || mayBeRunning {
			lost = unended
		}
	}
	if lost < 0 {
		return nil
	}
	write := calls[lost]
	c := &Cause{Kind: Loss, Change: "with a kill in place of the power cut"}
	c.Places = []Place{placeAt(p, write, "lost", callWords(write))}
	switch {
	case isInterrupted:
		c.Sentence = fmt.Sprintf("node %s has to lose power after it %s, and before it has synced that", cut.Machine, callWords(write))
		c.Places = append(c.Places, placeAt(p, last, "would sync", callWords(last)))
	case write.OfName:
		c.Sentence = fmt.Sprintf("a power cut of %s has to lose its change of the directory entry %s, which it has not synced", cut.Machine, write.Name)
	default:
		c.Sentence = fmt.Sprintf("a power cut of %s has to lose what it has written to %s and not synced", cut.Machine, write.Name)
	}
	return c
}

// lastUnsynced returns the index of the latest write among the calls of a node that no sync has made durable, or -1.
// As on ext4, the sync of any file makes a directory entry durable.
func lastUnsynced(calls []wire.Point) int {
	synced := map[string]bool{}
	for i, call := range slices.Backward(calls) {
		isDurable := synced[call.Name] || call.OfName && len(synced) > 0
		switch {
		case call.Kind == "sync":
			synced[call.Name] = true
		case call.Kind == "write" && !isDurable:
			return i
		}
	}
	return -1
}

// callsOf returns the sends, writes and syncs of a node.
func callsOf(node string, points []wire.Point) []wire.Point {
	return slices.DeleteFunc(slices.Clone(points), func(p wire.Point) bool { return p.Machine != node || p.Number == 0 })
}

func callWords(call wire.Point) string {
	if call.OfName {
		return "changes the directory entry " + call.Name
	}
	return map[string]string{wire.PointSend: "sends ", "write": "writes to ", "sync": "syncs "}[call.Kind] + call.Name
}

// crashWindow moves a crash from one call of its node to another, and describes the range in which the run fails. The
// points are those of the failing run up to the crash.
func (q *inquiry) crashWindow(c *Cause, points []wire.Point) {
	node := points[len(points)-1].Machine
	c.Sentence = "node " + node + " has to crash"
	at := func(number int) variant {
		return variant{q.Scenario, wire.Experiment{Step: c.Step, Machine: node, Point: number}}
	}
	free, _ := q.points(at(wire.NoPoint))
	calls := callsOf(node, free.Trail)
	fails := func(i int) bool { return q.failsOnce(at(calls[i].Number)) } // with the crash before that call

	// The crash has come after the last call so far, or in its place.
	next := len(callsOf(node, points))
	own := slices.IndexFunc([]int{next, next - 1}, func(i int) bool { return 0 <= i && i < len(calls) && fails(i) })
	if own < 0 {
		return
	}
	first, opens := lab.Edge(next-own, -1, fails)
	last, closes := lab.Edge(next-own, len(calls), fails)
	if !closes { // no later call shows whether a crash is harmless after the last one
		afterwards := at(calls[last].Number)
		afterwards.AfterWork = true
		closes = !q.failsOnce(afterwards)
	}
	var sides []string
	if opens {
		sides = append(sides, "after it "+callWords(calls[first-1]))
		c.Places = append(c.Places, placeAt(free, calls[first-1], "after", callWords(calls[first-1])))
	}
	if closes {
		sides = append(sides, "before it "+callWords(calls[last]))
		c.Places = append(c.Places, placeAt(free, calls[last], "before", callWords(calls[last])))
	}
	if len(sides) > 0 {
		c.Sentence += ", in this run " + strings.Join(sides, " and ")
	}
}
