//go:build go1.27

package runner

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/states"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file compares what the steps of a run have achieved with what their scenario records. For example, the
// scenario of a failure may record that a partition has stopped a message. If the partition now stops none, the step
// has lost its effect, and a pass of the scenario proves little.

const lostAdvice = "if the code has changed, adapt the step or search again; if a fix has removed what it needs, delete the step or the scenario"

// reportLimits adds to p how far a neighbor may strengthen the faults.
func (r *Runner) reportLimits(p *wire.Played) {
	spec := r.latest.spec
	p.NodesLimits = wire.NodesLimits{
		LongestFault: spec.LongestFault,
		Latency:      spec.LatencyAt(r.latest.course.Pace),
		Tolerated:    spec.Tolerated,
		Goroutines:   spec.Goroutines,
		Files:        r.world.Learned.HasDirs || len(r.world.Learned.Files) > 0,
	}
}

// reportLedger adds to p what the nodes have done in the whole run. For each state that a trigger awaits, p.Evaluated
// gets an entry if the state's annotation has run. The entry is true if the annotation has had the awaited value.
func (r *Runner) reportLedger(p *wire.Played) {
	ledger := &r.world.Ledger
	p.Ready = ledger.FirstSend()
	p.Saw = slices.Sorted(slices.Values(ledger.Names))
	p.Places = slices.Clone(ledger.Places)
	p.Achieved = make([]uint, len(r.latest.plan.Steps))
	p.Met = map[int]string{}
	p.Evaluated = map[string]bool{}
	for _, awaited := range r.latest.scenario.States() {
		name := awaited.String()
		callback, isCallback := strings.CutPrefix(awaited.Name, course.CallbackPrefix)
		if isCallback && slices.Contains(ledger.Names, callback) || slices.Contains(ledger.Places, awaited.Name) {
			p.Evaluated[name] = true
		}
		hasCome := func(s *states.State) bool { return ledger.Visited(s) && s.Has(awaited.Value) }
		for _, topic := range r.world.Learned.States.Named(awaited.Name) {
			hasRun := topic.Evaluated() || slices.ContainsFunc(topic.States, ledger.Visited)
			if hasRun {
				p.Evaluated[name] = p.Evaluated[name] || slices.ContainsFunc(topic.States, hasCome)
			}
		}
	}
}

// reportIdle reports an action that has done nothing at all.
func (r *Runner) reportIdle(p *wire.Played, part course.Part) {
	s := &r.latest.plan.Steps[part.Step]
	idle := r.explainIdle(part.Step, s.Action)
	onceHadEffect := s.HasRecord() || r.latest.scenario.IsShrunk() // shrinking removes steps without an effect
	onlyEndsFault := idle.Repair
	if onceHadEffect && !onlyEndsFault {
		r.reportLoss(p, part, idle.Why)
	} else {
		p.Idle = append(p.Idle, idle)
	}
	p.Idle[len(p.Idle)-1].Unsent = slices.Contains(r.world.Tally.Liars.Refused, r.latest.course.Steps[part.Event].Lie)
}

// reportEffects reports what an action has achieved, and whether that is less than the scenario records.
func (r *Runner) reportEffects(p *wire.Played, part course.Part) {
	s := &r.latest.plan.Steps[part.Step]
	var actual environment.Achievement
	if ledger := &r.world.Ledger; len(ledger.Steps) > 0 { // a run of bytes has no ledger
		actual = ledger.Steps[part.Event]
		actual.Effects |= effectOfActing(s.Verb)
		actual.Effects &= s.Recordable()
		p.Achieved[part.Step] = uint(actual.Effects)
		if name := metClause(s, actual.Met); name != "" {
			p.Met[part.Step] = name
		}
	}
	isRejected := actual.Rejected && actual.Effects == 0 // another node of the step may have accepted it
	if isRejected {
		p.Failed = append(p.Failed, part.Step)
	}
	switch lack := r.lackOf(s, actual); {
	case lack != "":
		r.reportLoss(p, part, fmt.Sprintf("%q has lost its effect: %s", s.Action, lack))
	case isRejected && !s.Rejected && r.latest.scenario.Expect != "":
		why := fmt.Sprintf("%q does no work: the node rejects the request (adapt the step; if it is meant to be rejected, add %q)",
			s.Action, ", "+r.latest.scenario.Rejection())
		p.Doubtful = append(p.Doubtful, wire.Idle{Step: part.Step, Why: why})
	}
}

// reportLoss reports an action that has lost its effect. For the first such action it also says by how much time the
// action has missed the nearest messages, so that package neighbor can try to move it there.
func (r *Runner) reportLoss(p *wire.Played, part course.Part, why string) {
	isFirst := !slices.ContainsFunc(p.Idle, func(i wire.Idle) bool { return i.Lost })
	if isFirst {
		s := &r.latest.plan.Steps[part.Step]
		messageKind := cmp.Or(s.Met, s.Every)
		p.Misses = r.world.Ledger.Misses(part.Event, messageKind)
	}
	p.Idle = append(p.Idle, wire.Idle{Step: part.Step, Lost: true, Why: why + " (" + lostAdvice + ")"})
}

// effectOfActing returns what a step achieves whenever it does anything at all.
func effectOfActing(v scenario.Verb) scenario.Effects {
	switch {
	case v.TakesMessages(), v.IsLie(), v.Nemesis().Is(nemesis.Trouble) && v.Nemesis().Row().Name != fault.Callback:
		return scenario.WasFelt
	case v == scenario.Kill, v == scenario.PowerCut, v == scenario.Pause:
		return scenario.WasReady
	}
	return 0
}

// metClause chooses the name for a step's clause "met", as in "lose a to b, met MsgApp", among the kinds of message or
// files on which the step has acted. It returns "" if the step is to have no such clause.
func metClause(s *scenario.Step, actedOn []string) string {
	if !s.CanMeet() || len(actedOn) == 0 {
		return ""
	}
	if slices.Contains(actedOn, s.Met) { // the existing clause still holds
		return s.Met
	}
	// If a step takes one message per link, the clause makes a replay first deliver the messages ahead of the named
	// kind. That could change the run on a link where the step has taken another kind.
	takesOnePerLink := !s.Everything
	if takesOnePerLink && len(actedOn) > 1 {
		return ""
	}
	return actedOn[len(actedOn)-1]
}

// lackOf says what a step has not achieved although it has acted, or returns "".
func (r *Runner) lackOf(s *scenario.Step, a environment.Achievement) string {
	lost := s.Achieved &^ a.Effects
	switch {
	case a.Rejected && r.wasAccepted(s, a):
		return "the node rejects the request"
	case lost&scenario.Succeeded != 0:
		return "the request gets no answer"
	case lost&scenario.WasReady != 0 && !a.WasDelayed:
		return "the node does nothing for it"
	case s.Met != "" && !slices.Contains(a.Met, s.Met):
		return refusal.Listed(fmt.Sprintf("in place of %q it meets", s.Met), a.Met)
	case lost&scenario.WasFelt != 0:
		return "no message is sent there meanwhile"
	case lost&scenario.FollowedWork != 0:
		return "nothing is decided or answered before it"
	}
	return ""
}

// wasAccepted reports whether the request of a step, which a node has now rejected, got further in the failing run.
func (r *Runner) wasAccepted(s *scenario.Step, now environment.Achievement) bool {
	lost := s.Achieved &^ now.Effects
	if lost != 0 {
		return true
	}
	// A shrunk failure may record no effects. Its requests were probably accepted, or shrinking would have removed them.
	saved := r.latest.scenario
	isShrunkWithoutRecords := saved.IsShrunk() && !slices.ContainsFunc(saved.Steps, scenario.Step.HasRecord)
	return isShrunkWithoutRecords && now.Effects == 0 && !s.Rejected
}
