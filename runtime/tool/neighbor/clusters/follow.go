//go:build go1.27

package clusters

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A follower rewrites the scenario of a cluster after the code has changed. A trigger is lost if it no longer comes,
// for example because its function was renamed. The follower replaces the lost triggers one after the other.
type follower struct {
	Build
	play rules.Player
	runs int // how many runs the rewriting has cost

	scenario     *scenario.Scenario // has the likeliest replacement for each lost trigger so far
	moves        []move
	remarks      []string // explain each change to the user
	hasWaited    bool     // a longer timeout has been tried
	beyondLimits bool     // a run of the method census has had worse faults than a search may choose
}

// noStep is returned in place of a step's index if no trigger is lost.
const noStep = -1

// A move has the candidates for the lost trigger of a step.
type move struct {
	step int
	Fate
}

// alternatives returns the candidates other than the first, which [follower.apply] puts into the scenario. The scenario
// can pass with a replacement, but it can only fail with a lookalike.
func (m move) alternatives() (replacements, lookalikes []*scenario.Trigger) {
	end := max(m.Replacements, 1)
	return m.Triggers[1:end], m.Triggers[end:]
}

// census runs s, and records the states and places that it visits. The run does not count for a verdict, because
// recording may change a run.
func (f *follower) census(s *scenario.Scenario, shortcut *wire.Shortcut) (wire.Outcome, error) {
	o, err := f.Request(wire.Request{Input: s.Format(), Census: true, Touch: true, Shortcut: shortcut})
	if o.Played == nil || o.Played.Refused == nil {
		f.runs++
	}
	if o.Played != nil && o.Played.BeyondLimits {
		f.beyondLimits = true
	}
	return o, err
}

// rewrite adapts f.scenario to the obstacle that v reports: a lost trigger, or a step without an effect.
func (f *follower) rewrite(v *rules.Verdict) (err error) {
	s := f.scenario
	if lacksTrigger(v) {
		var hasOutline bool
		if hasOutline, err = f.ReadOutline(); err != nil {
			return err
		}
		f.scenario = edit.WithSeed(s, v.FurthestSeed)
		err = f.follow()
		f.scenario.Seed = s.Seed
		isFunctionRefused := v.Refused && v.Missed.Kind == scenario.Func && v.Pos == v.Missed.Pos
		if isFunctionRefused && hasOutline { // the build has looked for the function in vain
			v.Why = fmt.Sprintf("the code no longer has %q", v.Missed.State)
		}
	} else if v.Result == rules.Ineffective {
		f.dropFiles(v.Idle)
	}
	return err
}

// withoutLongList shortens the reason why a trigger has not come. The harness lists all callers of its system call,
// which helps to find a typo, but a scenario that has failed before has no typo.
func withoutLongList(why string, t *scenario.Trigger) string {
	const longest = 120
	if head, list, _ := strings.Cut(why, t.Name+" was called in "); len(list) > longest {
		return head + t.Name + " had only other callers)"
	}
	return why
}

// dropFiles lets the power cuts hit all files if a power cut has had no effect on its file, which may have been
// renamed.
func (f *follower) dropFiles(idle []wire.Idle) {
	for _, i := range idle {
		if file := f.scenario.Steps[i.Step].LosingOf; file != "" {
			f.scenario = withAnyFile(f.scenario)
			f.remark(i.Step, "the power cut has no effect on a file %q, so it has hit all files", file)
		}
	}
}

// hasReplacements reports whether the scenario was changed, and can pass in that form.
func (f *follower) hasReplacements() bool {
	return len(f.remarks) > 0 && !slices.ContainsFunc(f.moves, func(m move) bool { return m.Replacements == 0 })
}

// follow replaces the triggers that do not come, until the scenario takes all steps or a trigger has no replacement.
func (f *follower) follow() error {
	const mostRuns = 20 // one or two for each trigger, of which only a scenario that is not shrunk has many
	for f.runs < mostRuns {
		step, o, err := f.firstLost()
		if step == noStep && o.Ending == wire.OK && o.Played != nil { // all triggers come, but a file may be gone
			f.dropFiles(o.Played.Idle)
		}
		isLostAgain := slices.ContainsFunc(f.moves, func(m move) bool { return m.step == step })
		if err != nil || step == noStep || isLostAgain {
			return err
		}
		result := f.Survey(f.scenario, step, o).Follow()
		// Unless its place has clearly moved or is needless, a trigger that has timed out may just come later now.
		timedOut := o.Played.Missed != nil
		hasMoved := result.Replacements != 0 && !result.Removed
		mayBeLate := timedOut && !result.Needless && !hasMoved
		if mayBeLate {
			came, err := f.waitLonger(step)
			if err != nil {
				return err
			}
			if came {
				continue
			}
		}
		changed := f.apply(move{step, result})
		if !changed {
			break
		}
	}
	return nil
}

// lostStep returns the step of s whose trigger a run has refused or missed, or noStep.
func lostStep(s *scenario.Scenario, o wire.Outcome) int {
	if o.Played == nil {
		return noStep
	}
	m := cmp.Or(o.Played.Refused, o.Played.Missed)
	if m == nil || m.Step < 0 {
		return noStep
	}
	trigger := s.Steps[m.Step].When
	if trigger == nil || rules.PosOf(s, m) != trigger.Pos { // the mistake is elsewhere in the step
		return noStep
	}
	return m.Step
}

// firstLost returns the first step whose trigger is lost, or noStep, and a census that shows what has come instead.
func (f *follower) firstLost() (int, wire.Outcome, error) {
	o, err := f.census(f.scenario, nil)
	step := lostStep(f.scenario, o)
	if err != nil || step == noStep || o.Played.Refused == nil {
		return step, o, err
	}
	// The harness has refused to run the scenario. For a census, a plain wait takes the place of the step.
	waiting := f.scenario.Clone()
	waiting.Steps = append(waiting.Steps[:step], scenario.Step{At: waiting.TriggerTimeout(), Relative: true})
	o, err = f.census(waiting, nil)
	reachesStep := err == nil && o.Played != nil && o.Played.Refused == nil && o.Played.Missed == nil
	if !reachesStep {
		step = lostStep(waiting, o)
	}
	return step, o, err
}

// waitLonger reports whether the trigger of a step comes with a longer timeout, as it may after a timer has changed.
// If so, f.scenario keeps that timeout. Only the first call makes a run.
func (f *follower) waitLonger(step int) (came bool, err error) {
	const patience = 4
	if f.hasWaited {
		return false, nil
	}
	f.hasWaited = true
	patient := f.scenario.Clone()
	patient.Timeout = min(patience*patient.TriggerTimeout(), scenario.MaxDuration)
	f.runs++
	o, err := f.Request(wire.Request{Input: patient.Format()})
	if err != nil || o.Played == nil {
		return false, err
	}
	if missed := o.Played.Missed; missed != nil && missed.Step <= step {
		return false, nil
	}
	f.scenario = patient
	f.remark(step, "the trigger came late, so the steps waited for up to %v", patient.Timeout)
	return true, nil
}

// apply changes the scenario by a move, and reports whether there was anything to change.
func (f *follower) apply(m move) bool {
	old := f.scenario.Steps[m.step].When
	switch {
	case m.Needless:
		f.scenario = withoutStep(f.scenario, m.step)
		f.remark(m.step, "%q no longer comes, so the step was left out", old)
		return true
	case len(m.Triggers) == 0:
		return false
	case m.Removed:
		f.remark(m.step, "%q no longer comes although its code runs, so the step acted nearby, as at %q", old, m.Triggers[0])
	case len(m.After) > 0:
		f.remark(m.step, "%q is gone, so the step waited for %q, and then acted at %q", old, m.After[0], m.Triggers[0])
	case m.Replacements > 1:
		f.remark(m.step, "%q is gone, so the step acted at %d places like it, such as %q", old, m.Replacements, m.Triggers[0])
	default:
		f.remark(m.step, "%q is gone, so the step acted at %q", old, m.Triggers[0])
	}
	f.scenario = edit.Recued(f.scenario, m.step, m.Triggers[0])
	f.moves = append(f.moves, m)
	return true
}

// insertWaits handles system calls that have moved to another goroutine. Before each such trigger, it inserts steps
// that wait for the former callers; see [Fate.After]. That renumbers the steps, so it must follow all remarks.
func (f *follower) insertWaits() {
	for i := range f.moves {
		m := &f.moves[i]
		hasRoom := len(f.scenario.Steps)+len(m.After) <= scenario.MaxSteps
		if len(m.After) > 0 && hasRoom {
			f.waitForCallers(m)
		}
	}
}

// waitForCallers inserts the waits of one move. The first wait selects the machine, and the later triggers have to
// come on that same machine, which a scenario calls "it".
func (f *follower) waitForCallers(m *move) {
	it := scenario.Target{Kind: scenario.It}
	on := m.Triggers[0].On
	for _, entry := range m.After {
		f.insertWait(m.step, &scenario.Trigger{State: entry, On: on, Nth: 1})
		on = it
	}
	for _, t := range m.Triggers {
		t.On = it
	}
	f.scenario = edit.Recued(f.scenario, m.step, m.Triggers[0])
}

// insertWait inserts a step that waits for t at the given index, and renumbers the moves from there on.
func (f *follower) insertWait(at int, t *scenario.Trigger) {
	f.scenario = edit.WithWait(f.scenario, at, scenario.Step{When: t})
	for i := range f.moves {
		if f.moves[i].step >= at {
			f.moves[i].step++
		}
	}
}

// withoutStep returns s with an empty step in place of step i, which has a trigger. It also empties the later steps
// that refer to the machine of that trigger.
func withoutStep(s *scenario.Scenario, i int) *scenario.Scenario {
	c := s.Clone()
	c.Steps[i] = scenario.Step{Relative: true, Seed: s.Steps[i].Seed}
	relativeToTrigger := []scenario.TargetKind{scenario.It, scenario.Peer, scenario.Peers}
	for j := i + 1; j < len(c.Steps) && c.Steps[j].When == nil; j++ {
		step := c.Steps[j]
		if slices.Contains(relativeToTrigger, step.Target.Kind) || step.Other.Kind == scenario.It {
			c.Steps[j] = scenario.Step{At: step.At, Relative: step.Relative, Seed: step.Seed}
		}
	}
	return c
}

func (f *follower) remark(step int, format string, args ...any) {
	f.remarks = append(f.remarks, fmt.Sprintf("step %d: ", step)+fmt.Sprintf(format, args...))
}

// replacements returns at most n variants, one for each combination of the replacements of the lost triggers. They
// can pass for the scenario only if every lost trigger has a replacement, and no combination is left out.
func (f *follower) replacements(n int) []Variant {
	all := []*scenario.Scenario{f.scenario}
	canPass := true
	for _, m := range f.moves {
		before := all
		others, _ := m.alternatives()
		for _, t := range others {
			for _, s := range before {
				all = append(all, edit.Recued(s, m.step, t))
			}
		}
		if m.Replacements == 0 || len(all) > n {
			canPass = false
		}
		all = ordered.Head(all, n)
	}
	variants := variantsOf(labelOtherPlace, all...)
	if !canPass {
		return variants
	}
	remarks := strings.Join(f.remarks, "\n")
	for i := range variants {
		variants[i].Replaces = remarks
	}
	return variants
}

// lookalikes returns a variant for each place that resembles a lost trigger, but is not one of its replacements.
func (f *follower) lookalikes() (all []Variant) {
	const most = 20 // more than there are runs for
	for _, m := range slices.Backward(f.moves) {
		_, rest := m.alternatives()
		for _, t := range ordered.Head(rest, most) {
			all = append(all, Variant{Scenario: edit.Recued(f.scenario, m.step, t), How: labelOtherPlace})
		}
	}
	return all
}

// A Fate says what has become of a trigger.
type Fate struct {
	// Triggers are the candidates for replacing the old trigger, the likeliest first.
	Triggers []*scenario.Trigger

	// Replacements counts the candidates that replace the old trigger: if the scenario passes with each of
	// Triggers[:Replacements], its failure is fixed. It is 0 if the run may just no longer reach the old code.
	Replacements int

	// After is set if the system call has moved to another goroutine, whose stack lacks the former callers. It has
	// the entries of these callers, outermost first. The step has to wait for them before it waits for a candidate.
	After []scenario.State

	Removed  bool // the state is gone from code that still runs, and has not moved
	Needless bool // the scenario tests as much without the trigger and its action
}
