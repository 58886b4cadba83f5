package shrinker

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A witness is a scenario that has had the failure, and what is known of that run.
type witness struct {
	*scenario.Scenario
	text   string // the message of the failure
	played *wire.Played

	acted  []time.Duration // when each step acted, as far as the run got
	failed []int           // the steps whose call has returned an error
	length time.Duration
	missed bool // a step has waited in vain
	late   bool // the failure has come in the final checks
}

// witnessOf returns the witness for a failing run of the scenario of a cluster.
func witnessOf(s *scenario.Scenario, o wire.Outcome) witness {
	p := o.Played
	s.Run = p.Hash
	if len(s.Machines) > 0 { // a setting may have changed the machines
		s.Machines = p.Machines
	}
	return witness{
		Scenario: s, text: o.Text, acted: p.Acted, failed: p.Failed, length: time.Duration(p.Digest.Length),
		missed: p.Missed != nil, late: p.Recovering >= time.Second,
		played: &wire.Played{Settings: p.Settings, Args: p.Args, Build: p.Build, Ready: p.Ready, Achieved: p.Achieved, Failed: p.Failed},
	}
}

// reached returns how many steps have acted.
func (w witness) reached() int { return min(len(w.acted), len(w.Steps)) }

// before returns when step i began to wait.
func (w witness) before(i int) time.Duration {
	i = min(i, len(w.acted))
	if i == 0 {
		return 0
	}
	return w.acted[i-1]
}

// span returns how long the steps from i until j took.
func (w witness) span(i, j int) time.Duration { return w.before(j) - w.before(i) }

// over returns when the fault of step i has ended at the latest, if it has a duration.
func (w witness) over(i int) time.Duration {
	s, began := w.Steps[i], w.acted[i]
	if s.When.Window() {
		began = s.When.Until + s.Delay
	}
	return began + max(s.For, 0)
}

// failsAtRestart reports whether the failure has come as a machine started again.
func (w witness) failsAtRestart() bool {
	for i, s := range w.Steps[:w.reached()] {
		if back := w.over(i); (s.IsCrash() || s.Verb == scenario.Stop) && back <= w.length && w.length < back+direct {
			return true
		}
	}
	return false
}

// draft returns a copy of w to edit. In the copy, only the first step and the steps that come before a window
// have an instant. Each other step keeps its distance from the step before it.
func (w witness) draft() witness {
	w.Scenario = w.Clone()
	for i := 1; i < len(w.Steps) && !slices.ContainsFunc(w.Steps[i-1:], scenario.Step.IsWindow); i++ {
		if s := &w.Steps[i]; s.When == nil && !s.Relative && i <= w.reached() {
			s.At, s.Relative = edit.Round(max(s.At-w.before(i), 0)), true
		}
	}
	return w
}

// sharedCues returns at the cues of how many steps the runs of two scenarios with one seed are still equal. A
// snapshot at a later cue would serve no other run.
func sharedCues(a, b *scenario.Scenario) (n int) {
	cue := func(s scenario.Step) string {
		return scenario.Step{At: s.At, Relative: s.Relative, When: s.When}.String()
	}
	for ; n < min(len(a.Steps), len(b.Steps)) && cue(a.Steps[n]) == cue(b.Steps[n]); n++ {
		if a.Steps[n].Seed != b.Steps[n].Seed || a.Steps[n].String() != b.Steps[n].String() {
			return n + 1
		}
	}
	return n
}

func waitStep(d time.Duration) scenario.Step { return scenario.Step{At: d, Relative: true, Seed: 1} }

// A pace says what becomes of the time that removed steps took.
type pace int

const (
	keepTimes pace = iota // later steps keep their times, and a trigger is awaited sooner
	closeGap              // all later steps come sooner
)

// remove returns the scenario without the steps that gone selects, or nil if no step is removed.
func (w witness) remove(p pace, gone func(i int) bool) *scenario.Scenario {
	c := w.Clone()
	c.Steps = nil
	var gap, saved time.Duration // the time of the removed steps: since the last step that stays, and in all
	for i, step := range w.Clone().Steps {
		if gone(i) && !isLong(step) {
			gap += w.span(i, i+1)
			continue
		}
		if p == closeGap {
			saved += gap
			step = sooner(step, saved)
		} else if step.Relative {
			step.At = edit.Round(step.At + gap)
		}
		c.Steps, gap = append(c.Steps, step), 0
	}
	if len(c.Steps) == len(w.Steps) {
		return nil
	}
	return c
}

// sooner moves a step that has an instant or a window.
func sooner(s scenario.Step, by time.Duration) scenario.Step {
	if !s.Relative && !edit.Triggered(s) {
		s.At = max(s.At-by, 0)
	}
	if s.When.Window() {
		window := *s.When
		window.Until = max(window.Until-by, s.At)
		s.When = &window
	}
	return s
}

// tidy returns s as a person would write it: without what only its exact run needs, and without
// waits that can be part of the next step's cue.
func tidy(s *scenario.Scenario) *scenario.Scenario {
	c, steps := s.Clone(), s.Clone().Steps
	c.Steps, c.Watch = nil, false
	for _, step := range steps {
		for n := len(c.Steps); n > 0 && absorb(&step, c.Steps[n-1]); n-- {
			c.Steps = c.Steps[:n-1]
		}
		step.Relative = step.Relative && len(c.Steps) > 0
		step.Seed = scenario.DefaultSeed(len(c.Steps))
		c.Steps = append(c.Steps, step)
	}
	return c
}

// absorb merges the step before s into the cue of s, if that step only waits. It reports whether it did.
func absorb(s *scenario.Step, before scenario.Step) bool {
	switch {
	case before.Verb != scenario.Wait || edit.Triggered(*s):
		return false
	case !s.Relative: // it has a time of its own, unless the trigger comes later
		return before.When == nil
	case before.When == nil:
		s.At, s.Relative = before.At+s.At, before.Relative
	default:
		s.When, s.Delay, s.At, s.Relative = before.When, before.Delay+s.At, 0, false
	}
	return true
}
