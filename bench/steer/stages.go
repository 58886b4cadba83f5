package steer

import (
	"fmt"
	"math"
	"math/rand/v2"
	"time"

	"github.com/ijongo/ijongo/runtime/scenario"
)

// Stages are the chances of a search to get each step of a failing scenario right. They are upper
// bounds: only the timing of one step is guessed, and its fault and all other steps are given.
type Stages struct {
	Runs    int // of each count
	Written int // failures of the scenario as it is
	Steps   []Stage
}

// A Stage is the failures of a scenario with one step guessed.
type Stage struct {
	Step    scenario.Step
	Timed   int // the step comes after a random time
	AtState int // it comes at its trigger; the same as Timed if it has none
}

// MeasureStages plays each variant of s with so many seeds. Fails reports whether a run has the
// expected failure.
func MeasureStages(s *scenario.Scenario, machines []string, runs int, fails func(*scenario.Scenario) (bool, error)) (*Stages, error) {
	var err error
	count := func(change func(*scenario.Scenario, *rand.Rand)) (n int) {
		for seed := uint64(1); seed <= uint64(runs) && err == nil; seed++ {
			c, failed := s.Clone(), false
			c.Seed = seed
			change(c, rand.New(rand.NewPCG(seed, 0)))
			if failed, err = fails(c); failed {
				n++
			}
		}
		return n
	}
	all := &Stages{Runs: runs, Written: count(func(*scenario.Scenario, *rand.Rand) {})}
	for i, step := range s.Steps {
		if step.Verb == scenario.Wait {
			continue
		}
		stage := Stage{Step: step, AtState: count(func(c *scenario.Scenario, r *rand.Rand) { guess(&c.Steps[i], r) })}
		if stage.Timed = stage.AtState; step.When != nil {
			stage.Timed = count(func(c *scenario.Scenario, r *rand.Rand) {
				dropTrigger(c.Steps[i:], machines[r.IntN(len(machines))])
				guess(&c.Steps[i], r)
			})
		}
		all.Steps = append(all.Steps, stage)
	}
	return all, err
}

// guess draws the times of a step from about the ranges of the sweep, uniform in the logarithm.
func guess(step *scenario.Step, r *rand.Rand) {
	between := func(least, most time.Duration) time.Duration {
		return time.Duration(float64(least) * math.Pow(float64(most)/float64(least), r.Float64())).Round(time.Microsecond)
	}
	if step.When == nil && step.Relative {
		step.At = between(time.Millisecond, 4*time.Second)
	}
	if step.Delay > 0 {
		step.Delay = between(100*time.Microsecond, 300*time.Millisecond)
	}
	if step.By > 0 {
		step.By = between(10*time.Millisecond, 6*time.Second)
	}
	if step.For > 0 {
		step.For = between(25*time.Millisecond, 4*time.Second)
	}
}

// dropTrigger makes the first step a timed one. Until the next trigger, a machine takes the place
// of "it". Without a trigger no goroutine can be delayed, so that machine is paused.
func dropTrigger(steps []scenario.Step, machine string) {
	first := &steps[0]
	first.When, first.Delay, first.Relative = nil, 0, true
	if first.Verb == scenario.Delay {
		first.Verb, first.For, first.By = scenario.Pause, first.By, 0
	}
	for i := range steps {
		step := &steps[i]
		targets := []*scenario.Target{&step.Target, &step.Other}
		if step.When != nil {
			targets = []*scenario.Target{&step.When.On}
		}
		for _, t := range targets {
			if t.Kind == scenario.It {
				*t = scenario.Machines(machine)
			}
		}
		if step.When != nil {
			return
		}
	}
}

// cost returns the runs that guessing takes if all steps must be right at once, and if each can be
// kept once it is right. A step that never was is credited with half a run.
func (s *Stages) cost(failures func(Stage) int) (together, apart float64) {
	together = 1
	for _, stage := range s.Steps {
		runs := max(1, float64(s.Written)/max(float64(failures(stage)), 0.5))
		together, apart = together*runs, apart+runs
	}
	return together, apart
}

// Report returns the stages as a Markdown table.
func (s *Stages) Report(name string) string {
	var r report
	r.table(fmt.Sprintf("%s fails in %d of %d runs, and with the timing of one step guessed:", name, s.Written, s.Runs),
		"step", "after a random time", "at its state")
	for _, stage := range s.Steps {
		atState := "-"
		if stage.Step.When != nil {
			atState = fmt.Sprint(stage.AtState)
		}
		r.row("`"+stage.Step.String()+"`", stage.Timed, atState)
	}
	if s.Written == 0 {
		return r.String()
	}
	timed, timedApart := s.cost(func(stage Stage) int { return stage.Timed })
	atState, atStateApart := s.cost(func(stage Stage) int { return stage.AtState })
	fmt.Fprintf(&r, "| runs to guess all at once | %.0f | %.0f |\n", timed, atState)
	fmt.Fprintf(&r, "| runs to guess one by one | %.0f | %.0f |\n", timedApart, atStateApart)
	return r.String()
}
