package judge

import (
	"context"
	"math"
	"math/rand/v2"
	"time"

	"github.com/ijongo/ijongo/internal/failure/edit"
	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A step without a trigger acts at a fixed time, and another seed hardly moves messages. So a harmless change of a
// timeout can make a step miss its message with every seed. Other waits let the step meet the message again.

// roundFactors are likely changes of a timeout. Some scenarios fail only if their waits follow such a change exactly.
var roundFactors = []float64{2, 0.5, 1.5, 1.1, 1.2, 1.25, 0.9, 0.8, 0.75, 3, 4, 5, 10, 0.25, 0.2, 0.1}

// retimedRuns returns how many of the n further runs of a scenario get other waits.
func retimedRuns(s *scenario.Scenario, n int) int {
	if !s.OfNodes || s.Expect == "" || len(waitsOf(s)) == 0 {
		return 0
	}
	return n / 2
}

// nearNodes returns the variants of a scenario of nodes that has n further runs in all. As written, it has the verdict v.
func (j Judge) nearNodes(_ context.Context, s *scenario.Scenario, v *Verdict, n int) (near neighborhood, err error) {
	if v.Result == Inapplicable && !v.lacksTrigger() {
		return near, nil
	}
	withOtherWaits := retimedRuns(s, n)
	missed := v.Missed
	near.runs = withOtherWaits
	if s.Expect != "" && v.lacksTrigger() && missed.Value != "" {
		near.runs += n / 2
	}
	near.variant = func(nth int) Variant {
		if nth < withOtherWaits {
			return Variant{Scenario: retimed(s, nth), How: "with other waits"}
		}
		return Variant{Scenario: withAnyValue(s, missed.Name, nth-withOtherWaits), How: "with any value"}
	}
	return near, nil
}

// retimed returns the nth variant of a scenario that has waits. The variants take turns to scale all waits alike,
// one wait, and each wait by a factor of its own.
func retimed(s *scenario.Scenario, nth int) *scenario.Scenario {
	const (
		allAlike = iota
		onlyOne
		eachAlone
		ways
	)
	random := rand.New(rand.NewPCG(0, uint64(nth)))
	draw := func() float64 { return math.Pow(4, random.Float64()-random.Float64()) } // from 1/4 to 4, mostly near 1
	c := edit.WithRelativeCues(unrecorded(s, nth))
	waits := waitsOf(c)
	factor := draw()
	way := nth % ways
	switch turn := nth / ways; {
	case way == allAlike && turn < len(roundFactors):
		factor = roundFactors[turn]
		c.Seed = s.Seed // the failure may need both
	case way == onlyOne:
		waits = waits[turn%len(waits):][:1]
	}
	for _, wait := range waits {
		if way == eachAlone {
			factor = draw()
		}
		*wait = max(time.Duration(float64(*wait)*factor).Round(time.Millisecond), time.Millisecond)
	}
	return c
}

// withAnyValue returns the nth variant of a scenario whose triggers of one name take any value, because an edit may
// have renamed the values. More visits count then, so the variants also wait for later visits.
func withAnyValue(s *scenario.Scenario, name string, nth int) *scenario.Scenario {
	const mostSkipped = 16
	random := rand.New(rand.NewPCG(0, uint64(nth)))
	c := unrecorded(s, nth)
	for _, step := range c.Steps {
		if t := step.When; t != nil && t.Name == name {
			t.Value = ""
			t.Becomes = false
			t.Nth += random.IntN(1 + nth%mostSkipped)
		}
	}
	return c
}

// unrecorded returns a copy of a scenario with its nth other seed, and without the results of earlier runs.
func unrecorded(s *scenario.Scenario, nth int) *scenario.Scenario {
	c := lab.Verdict.Of(s, nth).Clone()
	c.Run = 0
	c.Fails = 0
	c.Seeds = 0
	return c
}

// waitsOf returns the positive durations in the steps of a scenario.
func waitsOf(s *scenario.Scenario) (waits []*time.Duration) {
	for i := range s.Steps {
		step := &s.Steps[i]
		for _, d := range []*time.Duration{&step.At, &step.For, &step.By} {
			if *d > 0 {
				waits = append(waits, d)
			}
		}
	}
	return waits
}
