package schedule

import (
	"bytes"
	"fmt"
	"math"
	"reflect"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/testseed"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// fresh returns inputs as the engine makes them.
func fresh(c *Spec, n int) (inputs [][]byte) {
	maker := mutate.New(mutate.NewRNG(testseed.Of(1), 0, 0), c.Layout(), 0, mutate.Vocabulary{})
	for len(inputs) < n {
		inputs = append(inputs, maker.Fresh(make([]byte, 0, maxInput), 25))
	}
	return inputs
}

// useless counts the events of an input that have no effect, or wait in place of a fault.
func useless(c *Spec, input []byte) (n int) {
	s := c.Decode(input)
	v := s.newConverter()
	for _, e := range s.events {
		before := v
		if step := v.step(e); e.verb != scenario.Wait && !before.acts(&step, e) {
			n++
		}
	}
	return n
}

func TestRevisedEventsHaveAnEffect(t *testing.T) {
	for _, shape := range shapes {
		c, before := shape.spec(masks[0]), 0
		for _, input := range fresh(c, 100) {
			before += useless(c, input)
			revised := append([]byte(nil), c.Revise(input, 0, 0, nil)...)
			if n := useless(c, revised); n > 0 {
				t.Fatalf("%v: %d events without an effect in\n%s", shape, n, c.Decode(revised).Scenario().Format())
			}
			if again := c.Revise(append([]byte(nil), revised...), 0, 0, nil); !bytes.Equal(again, revised) {
				t.Fatalf("%v: a second revision makes %x of %x", shape, again, revised)
			}
		}
		if before < 100 {
			t.Errorf("%v: only %d of 2500 events had no effect before", shape, before)
		}
	}
}

func TestReviseKeepsTheBase(t *testing.T) {
	const kept = headerBytes + 10*recordBytes
	c := shapes[4].spec(masks[0])
	c.LongestOutage = DefaultOutage
	for _, input := range fresh(c, 100) {
		base := string(input[:kept])
		if got := c.Revise(input, kept, 0, &Outages{credit: 1}); string(got[:kept]) != base || len(got) < kept {
			t.Fatalf("%x begins with %x", got, base)
		}
	}
}

func TestNoWindowOnAPlainMachine(t *testing.T) {
	c, r, windows := shapes[2].spec(masks[0]), mutate.NewRNG(testseed.Of(1), 0, 0), map[string]bool{}
	for _, input := range fresh(c, 50) {
		for _, s := range append(c.Decode(c.Revise(input, 0, 0b101, nil)).Scenario().Steps, c.Draw(r, 1, State{Plain: 0b101})) {
			if s.When != nil {
				windows[s.When.On.String()] = true
			}
		}
	}
	if len(windows) != 1 || !windows["b"] {
		t.Errorf("windows on %v, want only b", windows)
	}
}

// TestRevisedOutages: a schedule has at most one, within the limit, and goes on after a long one.
func TestRevisedOutages(t *testing.T) {
	for limit, want := range map[time.Duration]string{0: "[]", 30 * time.Second: "[long]", time.Minute: "[long rest]"} {
		c, long, rest := shapes[3].spec(masks[0]), 0, 0
		c.LongestOutage = limit
		for _, input := range fresh(c, 200) {
			s := c.Decode(c.Revise(input, 0, 0, &Outages{credit: 1})).Scenario()
			if _, err := scenario.Parse(s.Format()); err != nil {
				t.Fatalf("%v in\n%s", err, s.Format())
			}
			before := long + rest
			for i, step := range s.Steps {
				switch end := step.At + step.For; {
				case !step.Outage:
				case step.For == scenario.Open:
					rest++
				case step.For > limit || s.Steps[i+1].At < end || s.Until < end+LeastTime:
					t.Fatalf("with the limit %v:\n%s", limit, s.Format())
				default:
					long++
				}
			}
			if long+rest > before+1 {
				t.Fatalf("two outages in\n%s", s.Format())
			}
		}
		kinds := []string{}
		if long > 0 {
			kinds = append(kinds, "long")
		}
		if rest > 0 {
			kinds = append(kinds, "rest")
		}
		if got := fmt.Sprint(kinds); got != want || rest > 40 {
			t.Errorf("with the limit %v: %d long outages and %d for the rest, want %s", limit, long, rest, want)
		}
	}
}

// search returns the outages of runs that cost 1000, and so much for each second of an outage.
func search(o *Outages, runs int, perSecond float64) (outages []time.Duration, worstShare float64) {
	r, all, long := mutate.NewRNG(testseed.Of(1), 0, 0), 0.0, 0.0
	for n := 0; n < runs; n++ {
		d := o.Draw(r, DefaultOutage)
		cost := 1000 + perSecond*d.Seconds()
		if all += cost; d > 0 {
			outages, long = append(outages, d), long+cost
		}
		if o.Ran(cost, d); n >= 200 {
			worstShare = math.Max(worstShare, long/all)
		}
	}
	return outages, worstShare
}

func TestOutagesKeepToTheirShare(t *testing.T) {
	for _, perSecond := range []float64{0, 10, 500} { // in the last, a second costs half a run
		outages, share := search(new(Outages), 20000, perSecond)
		longest := time.Duration(0)
		for _, d := range outages {
			if d > longest {
				longest = d
			}
		}
		if share < 0.9*outageShare || share > 1.1*outageShare || longest < 4*time.Minute || longest > DefaultOutage {
			t.Errorf("at %v a second, %d outages of up to %v have had up to %.3f of the cost", perSecond, len(outages), longest, share)
		}
	}
}

func TestOutagesOutlastTimers(t *testing.T) {
	const timer = 90 * time.Second
	class, _ := abi.TimerClass(int64(timer))
	for timers, want := range map[uint64]bool{0: false, 1 << uint(class): true} {
		outages, _ := search(&Outages{Timers: timers}, 200, 0)
		got := false
		for _, d := range outages {
			got = got || timer < d && d <= 2*time.Minute
		}
		if got != want {
			t.Errorf("with the timers %b: %v", timers, outages)
		}
	}
}

// drawn returns the steps of some revised schedules, and as many that are drawn one by one.
func drawn(c *Spec) map[string][]scenario.Step {
	r, all := mutate.NewRNG(testseed.Of(1), 0, 0), map[string][]scenario.Step{}
	for _, input := range fresh(c, 100) {
		for _, s := range c.Decode(c.Revise(input, 0, 0, &Outages{credit: 1})).Scenario().Steps {
			all["decoded"], all["drawn"] = append(all["decoded"], s), append(all["drawn"], c.Draw(r, 1, State{}))
		}
	}
	return all
}

func TestLinksOfOneServer(t *testing.T) {
	want := map[string]bool{"slow a harness": true, "slow harness a": true}
	for how, steps := range drawn(shapes[0].spec(fault.Slow)) {
		got := map[string]bool{}
		for _, s := range steps {
			if s.Other.Kind != scenario.None {
				got[fmt.Sprint(s.Verb, s.Target, s.Other)] = true
			}
		}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s: %v", how, got)
		}
	}
}

func TestOwnFaults(t *testing.T) {
	c := shapes[2].spec(fault.Kill | fault.Cut)
	c.LongestOutage, c.Own = DefaultOutage, map[string]fault.Class{"a": fault.Slow, "c": 0, scenario.Clients: fault.Cut}
	want := map[string]fault.Class{"a": fault.Slow, "b": fault.Kill | fault.Cut | fault.Slow, scenario.Clients: fault.Cut}
	for how, steps := range drawn(c) {
		got := map[string]fault.Class{}
		for _, s := range steps {
			if s.When != nil {
				s.Target = s.When.On
			}
			for _, name := range append(s.Target.Names, s.Other.Names...) {
				got[name] |= fault.Moves[s.Verb].Class
			}
		}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s: the machines have the faults %v, want %v", how, got, want)
		}
	}
}

func BenchmarkRevise(b *testing.B) {
	c := shapes[2].spec(masks[0])
	input := fresh(c, 1)[0]
	buf := make([]byte, len(input))
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		copy(buf, input)
		c.Revise(buf, 0, 0, nil)
	}
}
