package cluster

import (
	"errors"
	"fmt"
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
		input := sim.Random(rng, c.layout(), 100, nil)
		f(input, planOf(c, input))
	}
}

// input is the bytes of one event, after a header of zeros.
func input(kind string, a, b, gap, lasts byte) []byte {
	for k := range kinds {
		if kinds[k].Name == kind {
			return append(make([]byte, headerBytes), byte(k), a, b, gap, lasts, 0)
		}
	}
	panic(kind)
}

func TestPlan(t *testing.T) {
	for _, test := range []struct {
		input []byte
		want  string
	}{
		{nil, ""},
		{input("kill", 1, 0, 33, 64), "kill b, for 3.1ms"},
		{input("kill soon", 2, 65, 0, 64), "kill c, 3.2ms after a rare operation, for 3.1ms"},
		{input("kill soon", 2, 64, 0, 64), "kill c, right after a rare operation, for 3.1ms"},
		{input("isolate", 0, 0, 0, 32), "cut a -> b c, for 1ms; cut b c -> a, for 1ms"},
		{input("stop", 1, 96, 0, 32), "stop b within 29ms, for 1ms"},
		{input("wipe", 1, 0, 0, 32), ""}, // only if it is asked for
		{input("isolate", 0, 4, 0, 32), "cut harness b c -> a, for 1ms"},
		{input("cut", 0, 2, 0, 32), "cut a -> c, for 1ms"},
		{input("cut", 0, 3, 0, 32), "cut a -> harness, for 1ms"},
		{input("split", 6, 0, 0, 32), "cut b c -> a, for 1ms; cut a -> b c, for 1ms"},
		{input("split", 7, 0, 0, 32), ""},
		{input("lossy", 1, 255, 0, 32), "64 of 256 packets from b are lost, for 1ms"},
		{input("slow", 1, 96, 0, 32), "packets from b take 28ms longer, for 1ms"},
		{input("full disk", 4, 0, 0, 32), "disk of b is full, for 1ms"},
		{input("clock", 4, 0, 0, 32), ""}, // only if it is asked for
	} {
		var list []string
		p := planOf(three(), test.input)
		for _, f := range p.faults {
			if text := p.describe(f); text != "" {
				list = append(list, text)
			}
		}
		if got := strings.Join(list, "; "); got != test.want {
			t.Errorf("%v: got %q, want %q", test.input, got, test.want)
		}
	}
}

// TestStart: the first events alone have the same steps, up to when the next event would come.
func TestStart(t *testing.T) {
	c := three()
	schedules(c, func(input []byte, _ *plan) {
		const events = 7
		start := c.convert(c.read(input[:headerBytes+events*recordBytes]), false).Steps
		whole := c.convert(c.read(input), false).Steps
		if !reflect.DeepEqual(start[:events], whole[:events]) {
			t.Fatalf("steps are %v, want %v", start[:events], whole[:events])
		}
		if last := start[events]; last.At != whole[events].At || last.Verb != scenario.Wait {
			t.Fatalf("the start ends with %v, and the whole goes on with %v", last, whole[events])
		}
	})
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

// TestStartup: in most runs nothing fails before the servers work.
func TestStartup(t *testing.T) {
	c := three()
	c.Startup = time.Second
	early, all := 0, 0
	schedules(c, func(input []byte, _ *plan) {
		if all++; c.read(input).events[0].at < c.Startup {
			early++
		}
	})
	if early < all/16 || early > all/4 {
		t.Errorf("in %d of %d runs the first event comes early, want one in 8", early, all)
	}
}

// TestWithoutOne: the first machine that is killed stays down, and all others come back.
func TestWithoutOne(t *testing.T) {
	c := three()
	c.WithoutOne("two are enough", func() error { return nil })
	schedule := append(input("isolate", 0, 0, 64, 64), input("kill", 1, 0, 64, 64)[headerBytes:]...)
	schedule = append(append(schedule, input("kill", 1, 0, 64, 64)[headerBytes:]...), input("power", 2, 0, 64, 64)[headerBytes:]...)
	var list []string
	p := planOf(c, schedule)
	for _, f := range p.faults {
		if text := p.describe(f); traits[f.kind].stops {
			list = append(list, text)
		}
	}
	if got, want := strings.Join(list, "; "), "kill b, until all else is over; cut the power of c, for 3.1ms"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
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
	p := planOf(three(), input("kill soon", 1, 64, 64, 64))
	f := p.faults[0]
	if got := p.back(2, f.at+time.Millisecond); got != f.until {
		t.Errorf("killed early: back at %v, want %v", got, f.until)
	}
	late := f.until + time.Millisecond // the operation was the last thing before
	if got := p.back(2, late); got != late {
		t.Errorf("killed late: back at %v, want %v", got, late)
	}
}

// TestWiden: a window for aimed code stays open until the next one of its kind on the same
// machine. The machine is down as long as the schedule says, whenever that is.
func TestWiden(t *testing.T) {
	s, err := scenario.Parse([]byte(`ijongo scenario 1
until 9s
from 2s to 3s when aimed on a: kill it
from 3s to 4s when aimed on a: delay it by 1ms
from 4s to 5s when aimed on b: powercut it
from 5s to 7s when aimed on a: powercut it
from 6s to 7s when rare on a: kill it`))
	if err != nil {
		t.Fatal(err)
	}
	(&converter{Cluster: three(), Scenario: s}).widen()
	want := `[from 0s to 5s when aimed on a: kill it for 1s from 3s to 9s when aimed on a: delay it by 1ms ` +
		`from 4s to 9s when aimed on b: powercut it for 1s from 5s to 9s when aimed on a: powercut it for 2s from 6s to 7s when rare on a: kill it]`
	if got := fmt.Sprint(s.Steps); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	p := &plan{faults: []fault{{kind: abi.RarePower, from: only(1), to: 1, at: 5, until: 9, lasts: 2}}}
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
