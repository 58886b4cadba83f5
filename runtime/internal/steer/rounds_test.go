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

// mostOperated is how many runs may pass before a test has seen enough. A test usually needs
// some 300, and over 22 seeds none has needed more than 1,500.
const mostOperated = 6000

// operated makes runs of operations on a service with gaps at some sites, until a function that
// looks at each has seen enough. It reports false if that takes too many.
func operated(t *testing.T, gaps []int, enough func(*run) bool) bool {
	m := &service{model: *newLock(1000, false)}
	m.sites = operations
	c := Config{Variant: serviceSpec, RNG: mutate.NewRNG(testseed.Of(1), 0, 0), Parts: 1}
	c.Spec, _ = serviceSpec(func(s schedule.Setting) string { return s.Values[0] })
	for i := 0; i < m.sites; i++ {
		c.Sites = append(c.Sites, ijon.Site{Func: "m.f", After: "f(" + strconv.Itoa(i) + ")"})
	}
	for _, i := range gaps {
		c.Sites[i].Kind = ijon.SiteGap
	}
	s := New(m, c)
	s.Ran(50000)
	for s.runs = 1; s.runs <= mostOperated; s.runs++ {
		r := s.plan(armCalls)
		if err := r.execute(); err != nil {
			t.Fatal(err)
		}
		if _, err := scenario.Parse(r.s.Format()); err != nil {
			t.Fatalf("%v in\n%s", err, r.s.Format())
		}
		s.learnFeatures(r)
		if enough(r) {
			t.Logf("%d runs", s.runs)
			return true
		}
	}
	return false
}

func TestARoundBeginsAfterTheFaultsBefore(t *testing.T) {
	later := 0
	enough := operated(t, nil, func(r *run) bool {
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
		return later >= 30
	})
	if !enough {
		t.Errorf("%d rounds have followed another", later)
	}
}

// A third of the partitions have a reset. Of 64 that is 21, with a standard deviation of 4.
func TestSomePartitionsResetTheirConnections(t *testing.T) {
	partitions, resets := 0, 0
	enough := operated(t, nil, func(r *run) bool {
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
		return partitions >= 64
	})
	if !enough || resets < partitions/8 || resets > partitions*3/4 {
		t.Errorf("%d of %d partitions have a reset", resets, partitions)
	}
}

// Only the rounds that sweep count: others would come upon all rivals by chance, in time.
func TestEveryGapGetsEachRival(t *testing.T) {
	gaps := []int{0, 3, 4, 5, 6, 7} // many runs reach the sites 1 and 2, and a common gap gets only one try
	type meeting struct {
		gap   string
		rival scenario.Verb
	}
	missing := map[meeting]bool{}
	for _, i := range gaps {
		for _, rival := range []scenario.Verb{scenario.Stop, scenario.Do, scenario.Wait} {
			missing[meeting{"f(" + strconv.Itoa(i) + ")", rival}] = true
		}
	}
	operated(t, gaps, func(r *run) bool {
		for i := r.rounds[len(r.rounds)-1].first; r.sweeps && i+1 < len(r.s.Steps); i++ {
			step, next := r.s.Steps[i], r.s.Steps[i+1]
			if step.Verb == scenario.Delay && step.When.Kind == scenario.Func && next.At < step.By {
				delete(missing, meeting{step.When.Value, next.Verb})
			}
		}
		return len(missing) == 0
	})
	for m := range missing {
		t.Errorf("the gap after %s has not had the rival %v", m.gap, m.rival)
	}
}
