package shrinker

import (
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"hash/fnv"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/base/testseed"
	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A history is what the steps of a modelled run have done so far.
type history struct {
	killed []string // the names of the triggers at which a machine was killed
	now    time.Duration
	luck   uint64 // follows from the seeds of the run and of all steps
}

// stepwise returns a model in which a trigger comes after 100 ms, unless comes says no. The run
// fails 50 ms after the first step for which fails says so.
func stepwise(comes func(h *history, name string) bool, fails func(h *history) bool) *model {
	m := &model{visits: func(*scenario.Scenario) []wire.Record { return nil }}
	m.run = func(s *scenario.Scenario) wire.Outcome {
		h, o := &history{luck: s.Seed ^ m.luck<<32}, outcome("")
		var acted []time.Duration
		for i, step := range s.Steps {
			if step.When != nil && !comes(h, step.When.Name) {
				o = missed(s, i)
				break
			}
			h.take(step)
			if acted = append(acted, h.now); fails(h) {
				o = outcome("lost")
				break
			}
		}
		o.Played.Acted, o.Played.Digest.Length = acted, int64(h.now+50*time.Millisecond)
		return o
	}
	return m
}

func (h *history) take(s scenario.Step) {
	switch {
	case s.When != nil:
		h.now += 100 * time.Millisecond
	case s.Relative:
		h.now += s.At
	default:
		h.now = max(h.now, s.At)
	}
	if s.When != nil && s.Verb == scenario.Kill {
		h.killed = append(h.killed, s.When.Name)
	}
	sum := fnv.New64()
	fmt.Fprint(sum, h.luck, s, s.Seed)
	h.luck = rand.New(rand.NewPCG(sum.Sum64(), 1)).Uint64()
}

// padded returns a scenario of n steps, as a search writes them. The needed ones are among them in
// order, and the last of these ends it.
func padded(seed uint64, n int, needed ...string) *scenario.Scenario {
	rng := rand.New(rand.NewPCG(seed, 2))
	noise := []string{"after 300ms: wait", "after 150ms: pause b for 1s", "when tick: wait", "when tick: after 3ms, powercut it for 1s"}
	places := append(rng.Perm(n - 1)[:len(needed)-1], n-1)
	text := "ijongo scenario 3 for a cluster\nwatch all\nat 1s: wait\n"
	for i := range n {
		line := noise[rng.IntN(len(noise))]
		if slices.Contains(places, i) {
			line, needed = needed[0], needed[1:]
		}
		text += fmt.Sprintf("%s, seed %d\n", line, rng.IntN(1<<16))
	}
	return parse(text)
}

func always(*history, string) bool { return true }

// shrunk gives s a seed with which it fails, and shrinks it.
func shrunk(t *testing.T, m *model, s *scenario.Scenario, mostRuns int) *scenario.Scenario {
	t.Helper()
	for m.run(s).Ending == wire.OK {
		s.Seed++
	}
	got := m.shrink(t, s)
	if m.run(got).Ending == wire.OK || m.runs > mostRuns {
		t.Errorf("after %d runs, of at most %d, this must fail:\n%s", m.runs, mostRuns, got.Format())
	}
	t.Logf("%d runs:\n%s", m.runs, got.Format())
	return got
}

func TestShrinkKeepsAChain_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	var chain []string
	for i := range 12 {
		chain = append(chain, fmt.Sprintf("when stage%d: kill it for 1s", i))
	}
	mostly(t, func(seed uint64) bool {
		m := stepwise(
			func(h *history, name string) bool {
				return name == "tick" || name == fmt.Sprint("stage", len(h.killed))
			},
			func(h *history) bool { return len(h.killed) == len(chain) },
		)
		got := shrunk(t, m, padded(seed, 150, chain...), math.MaxInt)
		if want := "[" + strings.Join(chain, " ") + "]"; fmt.Sprint(got.Steps) != want || got.Watch || got.Timeout != 0 || got.Fails != shrink.RateSeeds {
			t.Errorf("got\n%s", got.Format())
		}
		return m.runs <= 450 // of 24 seeds, one has taken more than 400
	})
}

func TestShrinkRetriesARace(t *testing.T) {
	mostly(t, func(seed uint64) bool {
		m := stepwise(always, func(h *history) bool { return slices.Equal(h.killed, []string{"vote", "commit"}) && h.luck%8 == 0 })
		m.luck = seed
		got := shrunk(t, m, padded(seed, 80, "when vote: kill it for 1s", "when commit: kill it for 1s"), math.MaxInt)
		return len(got.Steps) <= 4 && m.runs <= 1000
	})
}

func TestShrinkMergesTheWaitsForLoad(t *testing.T) {
	m := stepwise(always, func(h *history) bool { return len(h.killed) > 0 && h.now > 12*time.Second })
	got := shrunk(t, m, padded(testseed.Of(1), 100, "when compact: kill it for 1s"), 300)
	if len(got.Steps) > 3 || got.Fails != shrink.RateSeeds {
		t.Errorf("got\n%s", got.Format())
	}
}

// A failure may come while a step waits for a trigger in vain.
func TestShrinkDropsAMissedTrigger(t *testing.T) {
	m := stepwise(func(_ *history, name string) bool { return name != "never" }, func(*history) bool { return false })
	inner := m.run
	m.run = func(s *scenario.Scenario) wire.Outcome {
		o := inner(s)
		if strings.Contains(fmt.Sprint(s.Steps[:len(o.Played.Acted)]), "kill") {
			o.Ending, o.Key = wire.Violated, "lost"
		}
		return o
	}
	got := shrunk(t, m, parse("ijongo scenario 3 for a cluster\nwhen vote: kill it for 1s\nwhen never: wait\nafter 1s: heal"), 100)
	if fmt.Sprint(got.Steps) != "[when vote: kill it for 1s]" {
		t.Errorf("got\n%s", got.Format())
	}
}
