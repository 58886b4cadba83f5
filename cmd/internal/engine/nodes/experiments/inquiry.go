package experiments

import (
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/engine/nodes/causes"
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A inquiry has the experiments on a failure of nodes.
type inquiry struct{ *experiment.Inquiry }

// Diagnose makes the experiments on a scenario that fails with its own seed; see [Conduct].
func Diagnose(l *lab.Lab, s *scenario.Scenario) (*experiment.Diagnosis, error) {
	return experiment.Conduct(l, s, seeds{}, func(q *experiment.Inquiry) { (&inquiry{q}).diagnose() })
}

// examinations are the experiments for each kind of step, in the order in which they are made.
var examinations = []experiment.Examination[*inquiry]{
	{Doing: "leaving out the delay", Verbs: []scenario.Verb{scenario.Delay, scenario.Stall, scenario.Fail, scenario.SlowDisk, scenario.FailDisk}, Examine: (*inquiry).trouble},
	{Doing: "moving the crash", Verbs: []scenario.Verb{scenario.Kill, scenario.PowerCut}, Examine: (*inquiry).crash},
	{Doing: "letting messages pass", Verbs: []scenario.Verb{
		scenario.Lose, scenario.Postpone, scenario.Duplicate, scenario.Reorder, scenario.Partition, scenario.Block, scenario.Hold,
	}, Examine: (*inquiry).message},
	{Doing: "leaving out the lie", Verbs: []scenario.Verb{
		scenario.Change, scenario.Omit, scenario.Repeat, scenario.Withhold, scenario.Replay, scenario.Forward, scenario.Impersonate,
	}, Examine: (*inquiry).lie},
	{Doing: "leaving out the pause", Verbs: []scenario.Verb{scenario.Pause}, Examine: (*inquiry).trouble},
	{Doing: "leaving out the step", Verbs: []scenario.Verb{scenario.Reset, scenario.Advance}, Examine: (*inquiry).plainStep},
}

// diagnose finds the suspects first, because their sample says which steps are needed.
func (q *inquiry) diagnose() {
	q.Try("comparing failing and passing runs", func() {
		sample := causes.SampleOf(q.Lab, q.Scenario)
		q.Needed = sample.Needed
		q.Needless = sample.Needless
		if tested := slices.Concat(sample.Needed, sample.Needless); len(tested) > 0 {
			q.Gaps.AddUntested(q.Scenario, slices.Min(tested))
		}
		q.Suspects = trait.OnePerFunction(trait.ContrastNodes(sample.Failing, sample.Passing))
		q.Sample = experiment.Sample{Failing: len(sample.Failing), Passing: len(sample.Passing), IsOwnRun: true}
	})
	q.FindCauses(q, examinations)
	q.Causes = q.Confirmed() // any change sends the rest of a run another way, so the others are mostly luck
	q.Try("leaving out all faults", func() {
		if len(q.Confirmed()) == 0 && q.Sample.Failing > 0 && q.FailsOnce(experiment.Variant{Scenario: edit.Faultless(q.Scenario)}) {
			q.Note("The run fails without any fault.")
			q.NeedsNoFault = q.Lab.Err() == nil
		}
	})
}

func placeAt(p *wire.Played, point wire.Point, role, what string) experiment.Place {
	stack := trait.Shorten(p.CallersOf(point))
	// The harness only passes a call of the library on, as a transport does.
	isInHarness := func(f wire.Frame) bool { return strings.Contains(f.Pos, "_test.go:") }
	for i := 1; i < len(stack); i++ {
		if isInHarness(stack[i-1]) && !isInHarness(stack[i]) {
			stack = stack[i:]
			break
		}
	}
	return experiment.Place{Role: role, At: point.At, Machine: point.Machine, What: what, Stack: stack}
}

// trouble names the goroutine, the callback or the sync that a step holds up or lets fail.
func (q *inquiry) trouble(step int) *experiment.Cause {
	p, _ := q.Lab.Trail(q.Unchanged().InLab())
	marks := cause.MarksOf(p, step)
	if len(marks) == 0 {
		return nil
	}
	s := q.Scenario.Steps[step]
	mark := p.Trail[marks[0]]
	c := &experiment.Cause{Kind: experiment.Delay, Step: step, Change: "if it does not wait"}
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
		c.Kind = experiment.Error
		c.Sentence = fmt.Sprintf("a call of %s has to fail", mark.Machine)
		c.Change = "if it succeeds"
		role = "fails"
	}
	if mark.Stack != 0 {
		c.Places = []experiment.Place{placeAt(p, mark, role, s.Action.String())}
	}
	return q.Confirm(c, q.Unchanged(), q.Without(step))
}

// plainStep tries a step that acts at no place in the code.
func (q *inquiry) plainStep(step int) *experiment.Cause {
	s := q.Scenario.Steps[step]
	c := &experiment.Cause{Kind: experiment.Message, Step: step, Change: "without that step"}
	c.Sentence = fmt.Sprintf("the connections from %v to %v have to be reset", s.Target, s.Other)
	if s.Verb == scenario.Advance {
		c.Kind, c.Sentence = experiment.Delay, fmt.Sprintf("time has to pass for %v alone, here %v", s.Target, s.By)
	}
	return q.Confirm(c, q.Unchanged(), q.Without(step))
}

// lie names the first message on which a lie acts.
func (q *inquiry) lie(step int) *experiment.Cause {
	p, _ := q.Lab.Trail(q.Unchanged().InLab())
	i := slices.IndexFunc(p.Trail, func(point wire.Point) bool {
		return point.Step == step && point.Kind == q.Scenario.Steps[step].Verb.String()
	})
	if i < 0 {
		return nil
	}
	first := p.Trail[i]
	c := &experiment.Cause{Kind: experiment.Message, Step: step, Change: "without that lie"}
	c.Sentence = fmt.Sprintf("the faulty node %s has to %s", first.Machine, q.Scenario.Steps[step].Action)
	if first.Stack != 0 {
		c.Places = []experiment.Place{placeAt(p, first, "sent", fmt.Sprintf("%s, to %s", first.Data, first.To))}
	}
	return q.Confirm(c, q.Unchanged(), q.Without(step))
}

// message finds the kinds of message that the fault of a step has to meet.
func (q *inquiry) message(step int) *experiment.Cause {
	m := causes.MeetingOf(q.Lab, q.Scenario, step)
	if len(m.Messages) == 0 {
		return nil
	}
	first := m.Messages[0]
	fate := causes.Fates[first.Kind]
	needed := fate
	if first.Kind == scenario.Lose.String() && q.FailsOnce(experiment.Variant{Scenario: edit.Lossless(q.Scenario, step)}) {
		needed = "lost or late"
	}
	c := &experiment.Cause{Kind: experiment.Message, Step: step, Change: "without that step"}
	c.Sentence = fmt.Sprintf("the %s from %s to %s has to be %s", first.Name, first.Machine, first.To, needed)
	if len(m.Messages) > 1 {
		subject := strings.Join(causes.NamesOf(m.Messages), " and ") + " messages"
		if strings.EqualFold(subject, "message messages") { // the name of their type
			subject = "messages"
		}
		c.Sentence = fmt.Sprintf("%s have to be %s, here %d by %q", subject, needed, len(m.Messages), q.Scenario.Steps[step].Action)
	}
	c.Places = []experiment.Place{placeAt(m.Played, first, fate, fmt.Sprintf("%s, to %s", first.Data, first.To))}
	return q.Confirm(c, experiment.Variant{Scenario: q.Scenario, Experiment: m.Experiment}, q.Without(step))
}

// crash finds the writes that a power cut has to lose, or else the calls between which a crash does its harm.
func (q *inquiry) crash(step int) *experiment.Cause {
	p, _ := q.Lab.Trail(q.Unchanged().InLab())
	marks := cause.MarksOf(p, step)
	if len(marks) == 0 {
		return nil
	}
	killed := experiment.Variant{Scenario: edit.Killed(q.Scenario, step)}
	if q.Scenario.Steps[step].Verb == scenario.PowerCut && !q.FailsOnce(killed) {
		if c, failing := q.loss(p, step); c != nil {
			return q.Confirm(c, failing, killed)
		}
	}
	c := &experiment.Cause{Kind: experiment.Crash, Step: step, Change: "without the crash", Sentence: "several nodes have to crash"}
	if len(marks) == 1 {
		q.crashWindow(c, p.Trail[:marks[0]+1])
	}
	return q.Confirm(c, q.Unchanged(), q.Without(step))
}

func callWords(call wire.Point) string {
	if call.OfName {
		return "changes the directory entry " + call.Name
	}
	return map[string]string{wire.PointSend: "sends ", "write": "writes to ", "sync": "syncs "}[call.Kind] + call.Name
}

// crashWindow describes the calls between which a crash makes the run fail. The points are those of the failing run up
// to the crash.
func (q *inquiry) crashWindow(c *experiment.Cause, points []wire.Point) {
	c.Sentence = "node " + points[len(points)-1].Machine + " has to crash"
	w, ok := causes.WindowOf(q.Lab, q.Scenario, c.Step, points)
	if !ok {
		return
	}
	var sides []string
	add := func(side string, call wire.Point) {
		sides = append(sides, side+" it "+callWords(call))
		c.Places = append(c.Places, placeAt(w.Played, call, side, callWords(call)))
	}
	if w.Opens {
		add("after", w.Calls[w.First-1])
	}
	if w.Closes {
		add("before", w.Calls[w.Last])
	}
	if len(sides) > 0 {
		c.Sentence += ", in this run " + strings.Join(sides, " and ")
	}
}
