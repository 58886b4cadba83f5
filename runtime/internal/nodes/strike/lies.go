//go:build go1.27

package strike

import (
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/environment"
	"github.com/ijongo/ijongo/runtime/internal/nodes/tamper"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// This file draws the lies of a run. A run tells only a few different lies, but tells them again and again. So a lie
// meets many states, and one that ends the run spoils few others.

// A tactic is lies that are told together, to the same nodes.
type tactic []*lieStats

// A lying is the part of a mixture for faulty nodes.
type lying struct {
	tactics  []tactic
	chance   float64    // that a random step is a lie
	lasting  float64    // the share of lies that act on every message
	deceived course.Set // the receivers of most lies, so that their views of the liar stay apart from those of the others
	isCalm   bool       // the run has few other faults

	splitChance float64 // that twins get new sides when a round begins
	swapsTwins  bool    // the honest nodes keep their sides, and twins change places when one of them begins a round
}

// planLies chooses what the faulty nodes of a new run do.
func (s *Search) planLies(spec *environment.Spec) {
	r := &s.run
	r.lying = lying{
		chance:   s.logUniform(leastLies, mostLies),
		lasting:  oneOf(s.random, 0, 0.2, 0.6),
		deceived: s.someOf(course.AllOf(spec.Nodes) &^ spec.Faulty),
		isCalm:   s.chance(calmLiesShare),
	}
	if spec.Twins > 0 {
		r.lying.splitChance = s.logUniform(leastSplits, 1)
		r.lying.swapsTwins = s.chance(swappingShare)
		r.lying.isCalm = s.chance(calmTwinsShare)
	}
	if r.lying.isCalm {
		r.cumulative = s.drawWeights(style{})
		r.length = int(calmLength * float64(r.length))
		r.pointStrikes = 0
		r.outage = outage{}
	}
	weights := make([]float64, len(s.lies.all))
	for i, l := range s.lies.all {
		weights[i] = s.weightOf(l, spec)
	}
	onlyTwins := spec.Twins > 0 && s.chance(onlyTwinsShare)
	if onlyTwins || !slices.ContainsFunc(weights, func(w float64) bool { return w > 0 }) {
		return
	}
	for range int(s.logUniform(1, mostTactics+1)) {
		r.lying.tactics = append(r.lying.tactics, s.drawTactic(weights))
	}
}

// drawTactic draws lies by their weights, which are in the order of the book.
func (s *Search) drawTactic(weights []float64) tactic {
	b := &s.lies
	t := tactic{b.all[s.weightedIndex(weights)]}
	if t[0].of != nil && s.chance(consistentShare) {
		return s.consistentWith(t[0], weights)
	}
	addsLie := s.chance(combinedShare) || t[0].bringsOldParts() && s.chance(renewingShare)
	if !addsLie {
		return t
	}
	onlyRenews := t[0].bringsOldParts() && s.chance(renewingShare)
	fitting := make([]float64, len(weights))
	for i, l := range b.all {
		if l.kind == t[0].kind && l.Verb != nemesis.Withhold && !slices.Contains(t, l) && (!onlyRenews || l.renews(t[0])) {
			fitting[i] = weights[i]
		}
	}
	if i := s.weightedIndex(fitting); fitting[i] > 0 && t[0].Verb != nemesis.Withhold {
		t = append(slices.Clip(t), b.all[i])
	}
	return t
}

// bringsOldParts reports whether a lie sends a whole old message, or an old struct.
func (l *lieStats) bringsOldParts() bool {
	return l.isResend() || l.To == scenario.ToEarlier && l.of.IsStruct
}

func (l *lieStats) isResend() bool { return l.Verb == nemesis.Replay || l.Verb == nemesis.Forward }

// renews reports whether a lie can give a number in the old parts of another lie its current value. An old message is
// mostly rejected for its round alone.
func (l *lieStats) renews(old *lieStats) bool {
	isInside := old.isResend() || strings.HasPrefix(l.field, old.field+".")
	return l.To == scenario.ToEarlier && l.of.IsNumber && isInside
}

// consistentWith returns a lie together with the same lie about a field of the same name in each other kind of message. A
// liar that proposes another value then also votes for it.
func (s *Search) consistentWith(first *lieStats, weights []float64) tactic {
	t := tactic{first}
	for i, l := range s.lies.all {
		isAlike := l.Edit == first.Edit && l.of != nil && tamper.LastName(l.field) == tamper.LastName(first.field)
		hasKind := slices.ContainsFunc(t, func(other *lieStats) bool { return other.kind == l.kind })
		if isAlike && !hasKind && weights[i] > 0 {
			t = append(t, l)
		}
	}
	return t
}

// someOf returns a subset that is empty only if the set is.
func (s *Search) someOf(nodes course.Set) course.Set {
	return nodes&course.Set(s.RNG.Next()) | s.oneNodeOf(nodes)
}

func (s *Search) someLiars() course.Set {
	return oneOf(s.random, s.setup().Faulty, s.someOf(s.setup().Faulty))
}

// appendLiars sometimes appends a lie, or new sides for twins. A run often begins with them.
func (s *Search) appendLiars(steps []course.Step) []course.Step {
	plan := &s.run.lying
	if s.setup().Faulty == 0 {
		return steps
	}
	isFirst := len(steps) == 0
	if plan.splitChance > 0 && (isFirst && s.chance(0.5) || !s.run.hasRounds && s.chance(plan.splitChance*randomSplits)) {
		steps = s.appendSplit(steps)
	}
	if len(plan.tactics) > 0 && (isFirst && s.chance(0.5) || s.chance(plan.chance)) {
		steps = s.appendTactic(steps, s.someLiars())
	}
	return steps
}

// addLieToStrike may add a lie to a strike at a node, which has the steps from an index on. A faulty node tells it itself.
func (s *Search) addLieToStrike(steps []course.Step, first, node int) []course.Step {
	faulty := s.setup().Faulty
	switch {
	case len(s.run.lying.tactics) == 0 || faulty == 0:
		return steps
	case faulty.Has(node) && s.chance(liarStrikeShare):
		return s.appendTactic(steps[:first], course.Only(node)) // other faults might lose the message
	case s.chance(s.run.lying.chance):
		return s.appendTactic(steps, s.someLiars())
	}
	return steps
}

// appendTactic appends the steps of one of the run's tactics.
func (s *Search) appendTactic(steps []course.Step, liars course.Set) []course.Step {
	plan := &s.run.lying
	honest := course.AllOf(s.setup().Nodes) &^ s.setup().Faulty
	common := course.Step{Nodes: liars, To: oneOf(s.random, plan.deceived, plan.deceived, honest, s.someOf(honest)) & honest}
	isLasting := s.chance(plan.lasting)
	span := s.timeouts(s.logUniform(leastSpan, mostSpan))
	hasEnd := !s.chance(endlessShare)
	var resends []course.Step // they come last, so that the other lies change their message
	t := oneOf(s.random, plan.tactics...)
	for _, l := range t {
		step := common
		step.Verb = l.Verb
		step.Lie = s.drawDetails(l, honest&^step.To)
		if t[0].bringsOldParts() && l.renews(t[0]) {
			step.Lie.Nth = oneOf(s.random, 1, 2)
		}
		step.Lie.Every = l.kind == "" || isLasting && !l.isResend()
		if step.Lie.Every && hasEnd {
			step.Ends = true
			step.For = span
		}
		switch {
		case step.To == 0 || !s.allows(&step) || l.Verb == nemesis.Impersonate && step.Lie.As == "":
		case s.world.Liars.InForce(&step) >= mostInForce: // it cannot act, or has made nonsense of the field already
		case l.isResend():
			resends = append(resends, step)
		default:
			steps = append(steps, step)
		}
	}
	return append(steps, resends...)
}

// drawDetails draws the positions and counts of a lie. It may impersonate one of some nodes.
func (s *Search) drawDetails(l *lieStats, others course.Set) *scenario.Lie {
	lie := &scenario.Lie{Kind: l.kind, Field: l.field, By: l.By, To: l.To, IsMissing: l.IsMissing}
	for strings.Contains(lie.Field, "[]") {
		lie.Field = strings.Replace(lie.Field, "[]", "["+strconv.Itoa(s.Intn(s.setup().Nodes))+"]", 1)
	}
	switch {
	case l.To == scenario.ToEarlier, l.isResend():
		lie.Nth = int(s.logUniform(1, oneOf(s.random, 3.0, mostEarlier)))
	case l.Verb == nemesis.Impersonate:
		lie.As = s.oneNodeOf(others).String()
	}
	return lie
}
