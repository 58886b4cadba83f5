package steer

import (
	"strconv"
	"testing"
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/internal/testseed"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// operated makes runs of a service whose first sites are gaps, and calls a function with each run of operations.
func operated(t *testing.T, gaps int, each func(*run)) *Search {
	m := &service{model: *newLock(1000, false)}
	m.sites = operations
	c := Config{Variant: serviceSpec, RNG: mutate.NewRNG(testseed.Of(1), 0, 0), Parts: 1}
	c.Spec, _ = serviceSpec(func(s schedule.Setting) string { return s.Values[0] })
	for i := 0; i < m.sites; i++ {
		c.Sites = append(c.Sites, ijon.Site{Func: "m.f", After: "f(" + strconv.Itoa(i) + ")"})
		if i < gaps {
			c.Sites[i].Kind = ijon.SiteGap
		}
	}
	s := New(m, c)
	s.Ran(50000)
	for s.runs = 1; s.runs <= 200; s.runs++ {
		r := s.plan(armCalls)
		if err := r.execute(); err != nil {
			t.Fatal(err)
		}
		if _, err := scenario.Parse(r.s.Format()); err != nil {
			t.Fatalf("%v in\n%s", err, r.s.Format())
		}
		s.learnFeatures(r)
		each(r)
	}
	return s
}

func TestARoundBeginsAfterTheFaultsBefore(t *testing.T) {
	later := 0
	operated(t, 0, func(r *run) {
		for n := 1; n < len(r.rounds); n++ {
			var rest time.Duration // from a step to the round
			for i := r.rounds[n].first - 1; i >= 0 && r.s.Steps[i+1].When == nil; i-- {
				step := r.s.Steps[i]
				if rest += r.s.Steps[i+1].At; step.For > rest+tick*time.Duration(r.rounds[n].first-i) {
					t.Errorf("a round begins %v after: %v", rest, step)
				}
			}
			later++
		}
	})
	if later < 15 {
		t.Errorf("%d rounds have followed another", later)
	}
}

func TestSomePartitionsResetTheirConnections(t *testing.T) {
	partitions, resets := 0, 0
	operated(t, 0, func(r *run) {
		for i, step := range r.s.Steps {
			if step.Verb != scenario.Partition {
				continue
			}
			partitions++
			for left, j := step.For, i+1; j < len(r.s.Steps) && r.s.Steps[j].At < left; j++ {
				next := r.s.Steps[j]
				if left -= next.At; next.Verb == scenario.Reset && next.Target.String() == step.Target.String() {
					resets++
				}
			}
		}
	})
	if resets < partitions/8 || resets > partitions*3/4 || partitions < 16 {
		t.Errorf("%d of %d partitions have a reset", resets, partitions)
	}
}

func TestEveryGapGetsEachRival(t *testing.T) {
	const gaps = 6
	rivals := map[string]map[scenario.Verb]bool{}
	operated(t, gaps, func(r *run) {
		for i, step := range r.s.Steps[:len(r.s.Steps)-1] {
			if next := r.s.Steps[i+1]; step.Verb == scenario.Delay && step.When.Kind == scenario.Func && next.At < step.By {
				if rivals[step.When.Value] == nil {
					rivals[step.When.Value] = map[scenario.Verb]bool{}
				}
				rivals[step.When.Value][next.Verb] = true
			}
		}
	})
	for i := 0; i < gaps; i++ {
		if got := rivals["f("+strconv.Itoa(i)+")"]; !got[scenario.Stop] || !got[scenario.Do] || !got[scenario.Wait] {
			t.Errorf("gap %d has had the rivals %v", i, got)
		}
	}
}
