package shrinker

import (
	"context"
	"errors"
	"fmt"
	"github.com/ijongo/ijongo/cmd/internal/failure/shrink"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/visit"
	"github.com/ijongo/ijongo/internal/base/testseed"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A trio models three machines, of which the seed chooses the leader. All visit "applies" each second,
// the leader first. A step with another trigger waits in vain.
type trio struct {
	leader string
	now    time.Duration
	acts   []act
	luck   *rand.Rand
}

// An act is a step that has been taken on a machine.
type act struct {
	scenario.Step
	machine string
}

func (c *trio) did(verb scenario.Verb, name string) bool {
	return slices.ContainsFunc(c.acts, func(a act) bool { return a.Verb == verb && a.Name == name })
}

func (c *trio) last() act { return c.acts[len(c.acts)-1] }

func (c *trio) resolve(t scenario.Target, it string) string {
	switch {
	case t.Kind == scenario.Named:
		return t.Names[0]
	case t.Kind == scenario.It:
		return it
	case t.Kind == scenario.Holder && t.State.Value != "Leader":
		return map[string]string{"a": "b", "b": "c", "c": "a"}[c.leader]
	}
	return c.leader
}

// trioModel returns a model that fails 100 ms after the first step for which fails says so.
func trioModel(fails func(*trio) bool) *model {
	m := &model{luck: testseed.Of(0)}
	m.run = func(s *scenario.Scenario) wire.Outcome {
		c, o, it := &trio{leader: string(rune('a' + s.Seed%3))}, outcome(""), ""
		var acted []time.Duration
		for i, step := range s.Steps {
			if c.luck = rand.New(rand.NewPCG(s.Seed^m.luck<<32, step.Seed)); step.When != nil && step.When.Name != "applies" {
				o = missed(s, i)
				break
			}
			switch {
			case step.When != nil:
				c.now, it = c.now.Truncate(time.Second)+time.Duration(step.When.Nth)*time.Second+visit.Reaction+step.Delay, c.resolve(step.When.On, it)
			case step.Relative:
				c.now += step.At
			default:
				c.now = max(c.now, step.At)
			}
			if c.acts, acted = append(c.acts, act{step, c.resolve(step.Target, it)}), append(acted, c.now); fails(c) {
				o = outcome("lost")
				break
			}
		}
		o.Played.Acted, o.Played.Digest.Length = acted, int64(c.now+100*time.Millisecond)
		return o
	}
	m.visits = func(s *scenario.Scenario) (records []wire.Record) {
		o := m.run(s)
		for i, machine := range []string{"a", "b", "c"} {
			role := map[bool]string{true: "Leader", false: "Follower"}[uint64(i) == s.Seed%3]
			records = append(records, wire.Record{At: time.Millisecond, Kind: wire.Changed, Machine: machine, Name: "role", Text: role})
		}
		for at := time.Second; at < time.Duration(o.Played.Digest.Length); at += time.Second {
			records = append(records, wire.Record{At: at, Kind: wire.Visited, Machine: string(rune('a' + s.Seed%3)), Name: "applies"})
		}
		for i, at := range o.Played.Acted {
			records = append(records, wire.Record{At: at, Kind: wire.Acted, Step: i})
		}
		return records
	}
	return m
}

// drawn returns a scenario as a search writes it, with some steps between others that do not matter.
func drawn(steps ...string) *scenario.Scenario {
	text := "ijongo scenario 3 for a cluster\nmachines a b c\nseed 4\nwatch all\nat 500ms: wait, seed 9\n"
	for i, step := range steps {
		text += fmt.Sprintf("after 10ms: slow a to b by 1ms for 1ms, seed %d\nafter 10ms: wait\n%s, seed %d\n", 2*i, step, 2*i+1)
	}
	return parse(text + "after 1s: wait, seed 0")
}

func wantSteps(t *testing.T, got *scenario.Scenario, leastFails int, want ...string) {
	t.Helper()
	if fmt.Sprint(got.Steps) != fmt.Sprint(want) || got.Fails < leastFails {
		t.Errorf("got\n%s\nwant at least %d failures of\n%s", got.Format(), leastFails, strings.Join(want, "\n"))
	}
}

func TestShrinkNamesRoles(t *testing.T) {
	m := trioModel(func(c *trio) bool { return c.last().Verb == scenario.Pause && c.last().machine == c.leader })
	wantSteps(t, shrunk(t, m, drawn("after 80ms: pause b for 1s"), 120), 20, "at 600ms: pause whoever role = Leader for 1s")
}

func TestShrinkNamesTheStateOfAnInstant(t *testing.T) {
	m := trioModel(func(c *trio) bool {
		return c.last().Verb == scenario.Kill && c.last().machine == c.leader && (c.now-visit.Reaction)%time.Second < 5*time.Millisecond
	})
	wantSteps(t, shrunk(t, m, drawn("after 2s: pause a for 1ms", "after 463ms: kill b for 1s"), 120), 20, "when applies: kill it for 1s")
}

func TestShrinkRepeatsWhatNeedsLuck(t *testing.T) {
	mostly(t, func(seed uint64) bool {
		m := trioModel(func(c *trio) bool { return c.last().Verb == scenario.PowerCut && c.luck.IntN(4) == 0 })
		m.luck = seed
		got := shrunk(t, m, drawn("after 80ms: powercut a for 1s"), 700)
		return len(got.Steps) <= mostSteps && got.Fails >= 12 &&
			!slices.ContainsFunc(got.Steps, func(s scenario.Step) bool { return s.Verb != scenario.PowerCut })
	})
}

// The fault has to follow some work, which the clients begin at a time that depends on the seed.
func TestShrinkDelaysAFaultThatComesTooEarly(t *testing.T) {
	for begun, want := range map[time.Duration]string{400 * time.Millisecond: "500ms", 1900 * time.Millisecond: "2s"} {
		m := trioModel(func(c *trio) bool { return c.last().Verb == scenario.Kill })
		inner := m.run
		m.run = func(s *scenario.Scenario) wire.Outcome {
			o := inner(s)
			isLucky := s.Seed%4 == 0
			if !isLucky && time.Duration(o.Played.Digest.Length) < begun {
				o = wire.Outcome{Played: o.Played}
			}
			return o
		}
		s := parse("ijongo scenario 3 for a cluster\nseed 4\nat 49ms: kill a for 1s")
		wantSteps(t, shrunk(t, m, s, 200), shrink.RateSeeds, "at "+want+": kill a for 1s")
	}
}

func TestShrinkMergesACrashWithWhatHoldsItsState(t *testing.T) {
	m := trioModel(func(c *trio) bool {
		n := len(c.acts)
		held := n > 1 && c.acts[n-2].Verb == scenario.Pause && c.acts[n-2].When != nil
		return c.last().Verb == scenario.Kill && c.last().machine == c.leader && (held || c.last().When != nil && c.last().Delay == 0)
	})
	s := parse("ijongo scenario 3 for a cluster\nwhen applies: pause it for 1s\nafter 300ms: kill it for 1s")
	wantSteps(t, shrunk(t, m, s, 120), 20, "when applies: kill it for 1s")
}

func TestShrinkWaitsForAState(t *testing.T) {
	m := stepwise(always, func(h *history) bool { return len(h.killed) > 0 })
	inner := m.run
	m.run = func(s *scenario.Scenario) wire.Outcome {
		o := inner(s)
		if len(s.Steps) < 2 || s.Steps[0].String() != "when full: wait" && (!s.Steps[0].IsWait() || s.Seed%3 != 0) {
			return wire.Outcome{Played: o.Played}
		}
		return o
	}
	m.visits = func(*scenario.Scenario) []wire.Record {
		return []wire.Record{{At: 1500 * time.Millisecond, Kind: wire.Visited, Machine: "a", Name: "full"}}
	}
	s := parse("ijongo scenario 3 for a cluster\nat 2s: wait\nwhen adds: kill it for 1s")
	wantSteps(t, shrunk(t, m, s, 200), shrink.RateSeeds, "when full: wait", "when adds: kill it for 1s")
}

func TestShrinkLengthensAFaultALittle(t *testing.T) {
	m := trioModel(func(c *trio) bool {
		last := c.last()
		return last.Verb == scenario.FillDisk && last.For < time.Second && time.Duration(c.luck.Int64N(int64(400*time.Millisecond))) < last.For
	})
	if got := shrunk(t, m, drawn("after 80ms: filldisk a for 100ms"), 400); len(got.Steps) != 1 || got.Fails != shrink.RateSeeds {
		t.Errorf("got\n%s", got.Format())
	}
}

func TestShrinkKeepsClientsNearStepsOnlyIfNeeded(t *testing.T) {
	for _, needed := range []bool{false, true} {
		m := trioModel(func(c *trio) bool { return c.last().Verb == scenario.Kill })
		inner := m.run
		m.run = func(s *scenario.Scenario) wire.Outcome {
			o := inner(s)
			if needed && !s.NearSteps {
				o = wire.Outcome{Played: o.Played}
			}
			return o
		}
		s := drawn("after 80ms: kill a for 1s")
		s.NearSteps = true
		if got := shrunk(t, m, s, 200); got.NearSteps != needed || len(got.Steps) != 1 {
			t.Errorf("needed: %v, got\n%s", needed, got.Format())
		}
	}
}

func TestShrinkLengthensAFault(t *testing.T) {
	m := trioModel(func(c *trio) bool {
		return c.last().Verb == scenario.FillDisk && time.Duration(c.luck.Int64N(int64(time.Second))) < c.last().For
	})
	if got := shrunk(t, m, drawn("after 80ms: filldisk a for 100ms"), 400); len(got.Steps) != 1 || got.Fails != shrink.RateSeeds {
		t.Errorf("got\n%s", got.Format())
	}
}

// A harness that lets only short faults happen is not to be blamed for a long one.
func TestShrinkKeepsToTheLimits(t *testing.T) {
	m := trioModel(func(c *trio) bool {
		return c.last().Verb == scenario.Kill && (c.last().For >= time.Second || c.luck.IntN(2) == 0)
	})
	inner := m.run
	m.run = func(s *scenario.Scenario) wire.Outcome {
		o := inner(s)
		o.Played.BeyondLimits = slices.ContainsFunc(s.Steps, func(s scenario.Step) bool { return s.For >= time.Second })
		return o
	}
	if got := shrunk(t, m, drawn("after 80ms: kill a for 100ms"), 700); m.run(got).Played.BeyondLimits {
		t.Errorf("got\n%s", got.Format())
	}
}

// The search has hit the race by luck, and none of its faults has to do with it.
func TestShrinkDelaysARace(t *testing.T) {
	found := drawn("after 300ms: pause a for 1ms", "after 165ms: reset a to b")
	lucky := found.Steps[len(found.Steps)-2]
	m := trioModel(func(c *trio) bool {
		last := c.last()
		return last.Verb == scenario.Delay && last.machine == c.leader || last.Seed == lucky.Seed && len(c.acts) == len(found.Steps)-1
	})
	wantSteps(t, shrunk(t, m, found, 120), 20, "when applies on whoever role = Leader: delay it by 200ms")
}

func TestShrinkThinsOperations(t *testing.T) {
	rng, steps := rand.New(rand.NewPCG(testseed.Of(3), 4)), []string{"after 5ms: do create on a"}
	for i := range 60 {
		steps = append(steps, fmt.Sprintf("after 5ms: do other%d on a", rng.IntN(12)))
		if i == 30 {
			steps = append(steps, "after 5ms: do resize on a")
		}
	}
	m := trioModel(func(c *trio) bool {
		return c.did(scenario.Do, "create") && c.did(scenario.Do, "resize") && c.did(scenario.Do, "drop")
	})
	got := shrunk(t, m, drawn(append(steps, "after 5ms: do drop on a")...), 150)
	if len(got.Steps) != 3 || got.Fails != shrink.RateSeeds {
		t.Errorf("got\n%s", got.Format())
	}
}

// Whenever shrinking is stopped, its result is the one that it has announced last, and fails.
func TestShrinkStopsAtAnyTime(t *testing.T) {
	m := trioModel(func(c *trio) bool { return c.last().Verb == scenario.PowerCut && c.luck.IntN(3) == 0 })
	s := drawn("after 2s: pause a for 1ms", "after 80ms: powercut a for 1s")
	for m.run(s).Ending == wire.OK {
		s.Seed++
	}
	m.shrink(t, s)
	for runs, all := 1, m.runs; runs < min(all, 150); runs += 7 { // to stop after the last run is too late for an error
		ctx, stop := context.WithCancel(t.Context())
		announced, counted := s.Format(), 0
		got, err := Shrink(ctx, m.harness(), lab.New(ctx, m, func(o wire.Outcome) bool { return o.FailsWith("lost") }), s.Clone(), shrink.Goal{
			Lanes:  2,
			Better: func(b shrink.Result) { announced = b.Data },
			Status: func(s shrink.Status) {
				if counted++; s.Runs != counted || s.Doing == "" {
					t.Errorf("after %d runs the status is %q", counted, s)
				}
				if s.Runs == runs {
					stop()
				}
			},
		})
		if !errors.Is(err, ctx.Err()) || string(got.Data) != string(announced) || m.run(got.Scenario).Ending == wire.OK {
			t.Errorf("stopped after %d runs: error %v, and\n%s\nafter announcing\n%s", runs, err, got.Data, announced)
		}
		stop()
	}
}

func TestShrinkKeepsTheRateOfAnUnchangedInput(t *testing.T) {
	m := trioModel(func(c *trio) bool { return c.last().Verb == scenario.Kill })
	s := parse("ijongo scenario 3 for a cluster\nwhen applies: kill it for 1s\nfails 19 of 20")
	for runs := 1; runs < 30; runs++ {
		ctx, stop := context.WithCancel(t.Context())
		got, _ := Shrink(ctx, m.harness(), lab.New(ctx, m, func(o wire.Outcome) bool { return o.FailsWith("lost") }), s.Clone(), shrink.Goal{Lanes: 2, Status: func(s shrink.Status) {
			if s.Runs == runs {
				stop()
			}
		}})
		if stop(); same(got.Scenario, s) && got.Scenario.Seeds != shrink.RateSeeds {
			t.Errorf("stopped after %d runs:\n%s", runs, got.Data)
		}
	}
}

func TestTidy(t *testing.T) {
	for text, want := range map[string]string{
		"at 1s: wait, seed 4\nafter 2s: wait\nafter 5ms: kill a":            "[at 3.005s: kill a]",
		"after 1s: kill a\nafter 2s: wait\nat 9s: kill b":                   "[at 1s: kill a at 9s: kill b]",
		"when x: after 1ms, wait\nafter 2ms: wait\nafter 3ms: kill it":      "[when x: after 6ms, kill it]",
		"at 1s: wait\nafter 1s: wait\nwhen x: kill it\nafter 1s: wait":      "[at 2s: wait when x: kill it after 1s: wait]",
		"when x: wait\nwhen y: kill it\nwhen z: wait\nat 5s: kill a for 1s": "[when x: wait when y: kill it when z: wait at 5s: kill a for 1s]",
	} {
		got := tidy(parse("ijongo scenario 3 for a cluster\nwatch all\n" + text))
		if fmt.Sprint(got.Steps) != want || strings.Contains(string(got.Format()), ", seed") || got.Watch {
			t.Errorf("%s\nbecomes\n%swant %s", text, got.Format(), want)
		}
	}
}

// Shrinking may be stopped at any time, so no result on the way may give up the chances of the input.
func TestShrinkKeepsTheChancesOfARepetition(t *testing.T) {
	mostly(t, func(seed uint64) bool {
		m := trioModel(func(c *trio) bool { return c.last().Verb == scenario.PowerCut && c.luck.IntN(20) == 0 })
		m.luck = seed
		s := parse("ijongo scenario 3 for a cluster\n" + strings.Repeat("after 300ms: powercut a for 100ms\n", 12))
		for i := range s.Steps {
			s.Steps[i].Seed = uint64(i)
		}
		for m.run(s).Ending == wire.OK {
			s.Seed++
		}
		fewest := len(s.Steps)
		goal := shrink.Goal{Lanes: 2, Better: func(r shrink.Result) { fewest = min(fewest, len(r.Scenario.Steps)) }}
		got, err := Shrink(t.Context(), m.harness(), lab.New(t.Context(), m, func(o wire.Outcome) bool { return o.FailsWith("lost") }), s.Clone(), goal)
		if err != nil {
			t.Fatal(err)
		}
		t.Logf("by way of %d steps:\n%s", fewest, got.Data)
		return fewest >= len(s.Steps)/2 && got.Scenario.Fails >= 5
	})
}
