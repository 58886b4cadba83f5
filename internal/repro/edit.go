package repro

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A witness is a scenario whose own seeds make it fail, and what is known of that run.
type witness struct {
	*scenario.Scenario
	acted  []time.Duration // when each step did, as far as the run got
	length time.Duration
	text   string // of the failure
}

func witnessOf(s *scenario.Scenario, o wire.Outcome) witness {
	if s.Run = o.Played.Hash; len(s.Machines) > 0 { // a setting may have changed them
		s.Machines = o.Played.Machines
	}
	return witness{s, o.Played.Acted, time.Duration(o.Played.Digest.Length), o.Text}
}

// before returns when step i began to wait.
func (w witness) before(i int) time.Duration {
	if i = min(i, len(w.acted)); i == 0 {
		return 0
	}
	return w.acted[i-1]
}

// span returns how long the steps from i until j took.
func (w witness) span(i, j int) time.Duration { return w.before(j) - w.before(i) }

// common returns how many steps two scenarios begin with alike.
func common(a, b *scenario.Scenario) (n int) {
	for n < min(len(a.Steps), len(b.Steps)) && a.Steps[n].Seed == b.Steps[n].Seed && a.Steps[n].String() == b.Steps[n].String() {
		n++
	}
	return n
}

// A pace says what becomes of the time that removed steps took.
type pace int

const (
	keepTimes pace = iota // later steps keep their times, and a trigger is awaited sooner
	closeGap              // all later steps come sooner
	keepGap               // a trigger is awaited no sooner: the failure may need the load until then
)

// isWait reports whether a step only lets time pass.
func isWait(s scenario.Step) bool { return s.Verb == scenario.Wait && s.When == nil }

// triggered reports whether a step holds up the later ones until a state comes.
func triggered(s scenario.Step) bool { return s.When != nil && !s.When.Window() }

// remove returns the scenario without the steps that gone selects, or nil if that is none or the
// rest makes no sense.
func (w witness) remove(p pace, gone func(i int) bool) *scenario.Scenario {
	c := w.Clone()
	c.Steps = c.Steps[:0]
	var gap, saved time.Duration // since the last step that stays, and in all
	for i, step := range w.Clone().Steps {
		if i == 0 && !triggered(step) && !isLong(step) && len(w.Steps) > 1 && gone(0) && gone(1) { // the machines still need time to start
			c.Steps = append(c.Steps, scenario.Step{At: step.At, Seed: step.Seed})
			continue
		}
		if gone(i) && !isLong(step) {
			gap += w.span(i, i+1)
			continue
		}
		switch {
		case p == closeGap:
			saved += gap
			step = sooner(step, saved)
		case step.Relative:
			step.At = round(step.At + gap)
		case p == keepGap && triggered(step) && gap > 0:
			c.Steps = waitFor(c.Steps, gap)
		}
		c.Steps, gap = append(c.Steps, step), 0
	}
	if c.Until > 0 {
		c.Until = max(c.Until-saved, time.Millisecond)
	}
	if len(c.Steps) >= len(w.Steps) || !valid(c) {
		return nil
	}
	return c
}

// sooner moves a step that has an instant or a window.
func sooner(s scenario.Step, by time.Duration) scenario.Step {
	if !s.Relative && !triggered(s) {
		s.At = max(s.At-by, 0)
	}
	if s.When.Window() {
		window := *s.When
		window.Until = max(window.Until-by, s.At)
		s.When = &window
	}
	return s
}

// waitFor appends a wait to some steps, or lengthens the one at their end.
func waitFor(steps []scenario.Step, d time.Duration) []scenario.Step {
	if n := len(steps); n > 0 && isWait(steps[n-1]) {
		steps[n-1].At = round(steps[n-1].At + d)
		return steps
	}
	return append(steps, scenario.Step{At: round(d), Relative: true, Seed: scenario.DefaultSeed(len(steps))})
}

// valid reports whether a scenario can be read. A step may say "it" and have lost its trigger.
func valid(s *scenario.Scenario) bool {
	_, err := scenario.Parse(s.Format())
	return err == nil
}

// without returns s without a step, or s itself if a later one needs that. The others keep their times.
func without(s *scenario.Scenario, i int) *scenario.Scenario {
	c, gone := s.Clone(), s.Steps[i]
	c.Steps = slices.Delete(c.Steps, i, i+1)
	if i < len(c.Steps) && c.Steps[i].Relative && gone.When == nil {
		c.Steps[i].At, c.Steps[i].Relative = c.Steps[i].At+gone.At, gone.Relative
	}
	for j := i; j < len(c.Steps); j++ {
		if c.Steps[j].Seed == scenario.DefaultSeed(j+1) {
			c.Steps[j].Seed = scenario.DefaultSeed(j)
		}
	}
	if isLong(gone) || !valid(c) {
		return s
	}
	return c
}
