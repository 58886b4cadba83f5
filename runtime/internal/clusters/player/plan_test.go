//go:build go1.27

package player

import (
	"math/rand"
	"reflect"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/schedule"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// three is a cluster of a, b and c.
func three() *spec.Spec {
	return &spec.Spec{Machines: []spec.Machine{{Name: "a"}, {Name: "b"}, {Name: "c"}}, Faults: fault.Kill | fault.Power | fault.Pause | fault.Partition | fault.Disk | fault.Stop}
}

// planOf returns the faults that an input injects, but for the seeds.
func planOf(c *spec.Spec, input []byte) *plan {
	j, mistake := compiled.Prepare(only(c), input)
	if mistake != nil {
		panic(mistake)
	}
	p := &plan{names: c.Roster()}
	for i := range j.Steps[:j.Length] {
		s := &j.Steps[i]
		p.faults = append(p.faults, s.Faults(s.At, s.Target.Machines|s.On.Machines, s.Other.Machines)...)
	}
	return p
}

// schedules calls f with random inputs, as the search makes them.
func schedules(c *spec.Spec, f func(input []byte, p *plan)) {
	rng := rand.New(rand.NewSource(1))
	for range 200 {
		input := sim.Random(rng, schedule.Layout(c.Scope()), 100, nil)
		f(input, planOf(c, input))
	}
}

// steps is the text of a scenario.
func steps(lines string) []byte { return []byte("ijongo scenario 3 for a cluster\n" + lines) }

// The search injects no fault of a process on a machine that is about to have none.
func TestCrashes(t *testing.T) {
	const a, ms = 1, time.Millisecond
	for _, test := range []struct {
		step       string
		began, now time.Duration
		want       bool
	}{
		{"at 10ms: kill a for 5ms", 0, 10 * ms, true},
		{"at 10ms: kill a for 5ms", 15 * ms, 16 * ms, false},
		{"at 10ms: stop a within 1s for 5ms", 0, 11 * ms, false},
		{"at 10ms: stop a within 1s for 5ms", 16 * ms, 20 * ms, false},
		{"from 10ms to 1s when rare on a: kill it", 0, 20 * ms, false},
	} {
		if got := planOf(three(), steps(test.step)).crashes(a, test.began, test.now); got != test.want {
			t.Errorf("%+v: got %v", test, got)
		}
	}
}

func TestPlan(t *testing.T) {
	const a, b, c, ms = 1 << 1, 1 << 2, 1 << 3, time.Millisecond
	for line, want := range map[string][]compiled.Injection{
		"at 1ms: wait":                 nil,
		"at 1ms: kill a b for 3ms":     {{Kind: abi.Kill, From: a, Until: 4 * ms}, {Kind: abi.Kill, From: b, Until: 4 * ms}},
		"at 1ms: stop b":               {{Kind: abi.Terminate, From: b, Until: compiled.Open, Arg: 10e9}},
		"at 1ms: reset a to b":         {{Kind: abi.Disconnect, From: a, To: b, Until: ms}},
		"at 1ms: drop a to b by 25%":   {{Kind: abi.Lossy, From: a, To: b, Until: compiled.Open, Arg: 64}},
		"at 1ms: partition a from b c": {{Kind: abi.Partition, From: a, To: b | c, Until: compiled.Open}, {Kind: abi.Partition, From: b | c, To: a, Until: compiled.Open}},

		"from 1ms to 5ms when rare on c: after 2ms, kill it": {{Kind: abi.RareKill, From: c, Until: 5 * ms, Arg: 2e6}},
		"from 1ms to 5ms when rare on c: delay it by 3ms":    {{Kind: abi.Late, From: c, Until: 5 * ms, Arg: 3e6}},
	} {
		var got []compiled.Injection
		for _, f := range planOf(three(), steps(line)).faults {
			got = append(got, compiled.Injection{Kind: f.Kind, From: f.From, To: f.To, Until: f.Until, Arg: f.Arg})
		}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, want %+v", line, got, want)
		}
	}
}

// TestConvert: the text of an input is the same script as its bytes, with every kind of fault.
func TestConvert(t *testing.T) {
	c := three()
	c.Faults = fault.All
	c.WithoutOne = []spec.Check{{Name: "two are enough"}}
	schedules(c, func(input []byte, _ *plan) {
		bytes, _ := compiled.Prepare(only(c), input)
		text, mistake := compiled.Prepare(only(c), bytes.Scenario.Format())
		if mistake != nil {
			t.Fatalf("%v in\n%s", mistake, bytes.Scenario.Format())
		}
		if got, want := planOf(c, bytes.Scenario.Format()), planOf(c, input); !reflect.DeepEqual(got, want) {
			t.Fatalf("the text has the faults\n%+v, and the bytes\n%+v", got, want)
		}
		if text.Seed != bytes.Seed || text.Think != bytes.Think || text.Until != bytes.Until || text.Length != bytes.Length {
			t.Fatalf("settings differ in\n%s", bytes.Scenario.Format())
		}
	})
}

// TestMostDown counts the machines that are down whenever another one goes.
func TestMostDown(t *testing.T) {
	for limit, want := range map[int]int{0: 3, 1: 1, 2: 2} {
		c := three()
		c.MostDown = limit
		most := 0
		schedules(c, func(_ []byte, p *plan) {
			for _, f := range p.faults {
				down := 0
				for m := 1; m <= 3; m++ {
					if n := len(p.on(m, f.At, f.At)); n > 0 {
						down++
					}
				}
				if down > most {
					most = down
				}
			}
		})
		if most != want {
			t.Errorf("at most %d: %d were down at the same time, want %d", limit, most, want)
		}
	}
}

func TestFaultsThatAreNotWanted(t *testing.T) {
	c := three()
	c.Faults = fault.Pause | fault.Clock
	there := map[abi.FaultKind]bool{}
	schedules(c, func(_ []byte, p *plan) {
		for _, f := range p.faults {
			there[f.Kind] = true
		}
	})
	if want := map[abi.FaultKind]bool{abi.Pause: true, abi.Late: true, abi.ClockSkew: true}; !reflect.DeepEqual(there, want) {
		t.Errorf("there are faults of the kinds %v, want %v", there, want)
	}
}

// TestBack: a machine starts again when what has ended it is over.
func TestBack(t *testing.T) {
	p := planOf(three(), steps("from 0s to 3ms when rare on b: after 2ms, kill it"))
	f := p.faults[0]
	if got := p.back(2, f.At+time.Millisecond); got != f.Until {
		t.Errorf("killed early: back at %v, want %v", got, f.Until)
	}
	late := f.Until + time.Millisecond // the operation was the last thing before
	if got := p.back(2, late); got != late {
		t.Errorf("killed late: back at %v, want %v", got, late)
	}
	p = planOf(three(), steps("from 5ns to 9ns when rare on a: powercut it for 2ns"))
	if got := p.back(1, 8); got != 10 {
		t.Errorf("crashed at 8, the machine is back at %d, want 10", got)
	}
}

// only returns the variants of a cluster without settings.
func only(c *spec.Spec) *spec.Variants {
	return &spec.Variants{Describe: func(scenario.Choices) (*spec.Spec, error) { return c, nil }}
}
