package cluster

import (
	"errors"
	"math/rand"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/runtime/sim"
)

// three is a cluster of a, b and c.
func three() *Cluster {
	c := new(Cluster)
	for _, name := range []string{"a", "b", "c"} {
		c.Machine(name, func() {})
	}
	if err := c.complete(); err != nil {
		panic(err)
	}
	return c
}

// planOf returns the faults that an input injects, but for the seeds.
func planOf(c *Cluster, input []byte) *plan {
	j, mistake := c.prepare(input)
	if mistake != nil {
		panic(mistake)
	}
	p := &plan{names: c.roster()}
	for i := range j.steps[:j.length] {
		s := &j.steps[i]
		p.faults = append(p.faults, s.faults(s.at, s.target.machines|s.on.machines, s.other.machines)...)
	}
	return p
}

// schedules calls f with random inputs, as the search makes them.
func schedules(c *Cluster, f func(input []byte, p *plan)) {
	rng := rand.New(rand.NewSource(1))
	for n := 0; n < 200; n++ {
		input := sim.Random(rng, c.spec().Layout(), 100, nil)
		f(input, planOf(c, input))
	}
}

// steps is the text of a scenario.
func steps(lines string) []byte { return []byte("ijongo scenario 1\n" + lines) }

func TestPlan(t *testing.T) {
	const a, b, c, ms = 1 << 1, 1 << 2, 1 << 3, time.Millisecond
	for line, want := range map[string][]injection{
		"at 1ms: wait":                 nil,
		"at 1ms: kill a b for 3ms":     {{kind: abi.Kill, from: a, until: 4 * ms}, {kind: abi.Kill, from: b, until: 4 * ms}},
		"at 1ms: stop b":               {{kind: abi.Terminate, from: b, until: open, arg: 10e9}},
		"at 1ms: reset a to b":         {{kind: abi.Disconnect, from: a, to: b, until: ms}},
		"at 1ms: drop a to b by 25%":   {{kind: abi.Lossy, from: a, to: b, until: open, arg: 64}},
		"at 1ms: partition a from b c": {{kind: abi.Cut, from: a, to: b | c, until: open}, {kind: abi.Cut, from: b | c, to: a, until: open}},

		"from 1ms to 5ms when rare on c: after 2ms, kill it": {{kind: abi.RareKill, from: c, until: 5 * ms, arg: 2e6}},
		"from 1ms to 5ms when rare on c: delay it by 3ms":    {{kind: abi.Late, from: c, until: 5 * ms, arg: 3e6}},
	} {
		var got []injection
		for _, f := range planOf(three(), steps(line)).faults {
			got = append(got, injection{kind: f.kind, from: f.from, to: f.to, until: f.until, arg: f.arg})
		}
		if !reflect.DeepEqual(got, want) {
			t.Errorf("%s: got %+v, want %+v", line, got, want)
		}
	}
}

// TestActionText: a timeline has the words of a scenario, and the machines by name.
func TestActionText(t *testing.T) {
	for _, test := range []struct{ line, machines, want string }{
		{"when elected: partition it from peers for 1s", "b>a c", "partition b from a c for 1s"},
		{"when elected: kill peers for ever", ">", "kill peers for ever"},
		{"at 1s: heal", ">", "heal"},
		{"from 1s to 2s when rare on a: kill it", "a>", "from 1s to 2s when rare on a: kill it"},
	} {
		s, err := scenario.Parse(steps(test.line))
		if err != nil {
			t.Fatal(err)
		}
		if got := actionText(s.Steps[0], test.machines); got != test.want {
			t.Errorf("%s: got %q, want %q", test.line, got, test.want)
		}
	}
}

// TestConvert: the text of an input is the same script as its bytes, with every kind of fault.
func TestConvert(t *testing.T) {
	c := three()
	c.Faults = everything
	c.WithoutOne("two are enough", func() error { return nil })
	schedules(c, func(input []byte, _ *plan) {
		bytes, _ := c.prepare(input)
		text, mistake := c.prepare(bytes.scenario.Format())
		if mistake != nil {
			t.Fatalf("%v in\n%s", mistake, bytes.scenario.Format())
		}
		if got, want := planOf(c, bytes.scenario.Format()), planOf(c, input); !reflect.DeepEqual(got, want) {
			t.Fatalf("the text has the faults\n%+v, and the bytes\n%+v", got, want)
		}
		if text.seed != bytes.seed || text.think != bytes.think || text.until != bytes.until || text.length != bytes.length {
			t.Fatalf("settings differ in\n%s", bytes.scenario.Format())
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
					if n := len(p.on(m, f.at, f.at)); n > 0 {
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
	c.Faults = Pause | Clock
	there := map[abi.FaultKind]bool{}
	schedules(c, func(_ []byte, p *plan) {
		for _, f := range p.faults {
			there[f.kind] = true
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
	if got := p.back(2, f.at+time.Millisecond); got != f.until {
		t.Errorf("killed early: back at %v, want %v", got, f.until)
	}
	late := f.until + time.Millisecond // the operation was the last thing before
	if got := p.back(2, late); got != late {
		t.Errorf("killed late: back at %v, want %v", got, late)
	}
	p = planOf(three(), steps("from 5ns to 9ns when rare on a: powercut it for 2ns"))
	if got := p.back(1, 8); got != 10 {
		t.Errorf("crashed at 8, the machine is back at %d, want 10", got)
	}
}

func TestIncomplete(t *testing.T) {
	for _, test := range []struct {
		machines, want string
	}{
		{"", "no machine (call c.Machine)"},
		{"a b_c", `machine "b_c" (a name has 1 to 31 letters, digits and hyphens)`},
		{"a b a", `machine "a": the name is taken (give each machine its own)`},
		{"harness", `machine "harness": the name is taken (give each machine its own)`},
		{"1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17", "17 machines (at most 16)"},
		{"a-1", ""},
	} {
		c := new(Cluster)
		for _, name := range strings.Fields(test.machines) {
			c.Machine(name, nil)
		}
		err := c.complete()
		if err == nil {
			err = errors.New("")
		}
		if err.Error() != test.want {
			t.Errorf("%s: %v, want %s", test.machines, err, test.want)
		}
	}
}

func TestUnknownDisks(t *testing.T) {
	c := &Cluster{Disks: "names=zfs"}
	c.Machine("a", nil)
	want := `disks "names=zfs" (write cluster.Btrfs, Strict or Careless, or nothing)`
	if err := c.complete(); err == nil || err.Error() != want {
		t.Errorf("%v, want %s", err, want)
	}
}
