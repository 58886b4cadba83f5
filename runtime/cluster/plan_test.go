package cluster

import (
	"errors"
	"math/rand"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/abi"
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

// schedules calls f with random inputs, as the search makes them.
func schedules(c *Cluster, f func(input []byte, p *plan)) {
	rng := rand.New(rand.NewSource(1))
	for n := 0; n < 200; n++ {
		input := sim.Random(rng, c.layout(), 100, nil)
		f(input, c.plan(c.read(input)))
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
		p := three().plan(new(Cluster).read(test.input))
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

// TestStart: the first events alone have the same faults, up to when the next event would come.
func TestStart(t *testing.T) {
	c := three()
	schedules(c, func(input []byte, whole *plan) {
		const events = 7
		s := c.read(input[:headerBytes+events*recordBytes])
		start := c.plan(s).faults
		if at := c.read(input).events[events].at; s.next != at {
			t.Fatalf("the next event would come at %v, and comes at %v", s.next, at)
		}
		last := len(start) - 1
		if !reflect.DeepEqual(start[:last], whole.faults[:last]) {
			t.Fatalf("faults are %+v, want %+v", start[:last], whole.faults[:last])
		}
		next := whole.faults[last]
		if next.arg = start[last].arg; start[last] != next {
			t.Fatalf("the start ends with %+v, and the whole goes on with %+v", start[last], next)
		}
	})
}

// TestStartup: in most runs nothing fails before the servers work.
func TestStartup(t *testing.T) {
	c := three()
	c.Startup = time.Second
	early, all := 0, 0
	schedules(c, func(_ []byte, p *plan) {
		if all++; p.faults[0].at < c.Startup {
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
	p := c.plan(c.read(schedule))
	for _, f := range p.faults {
		if text := p.describe(f); f.stops() {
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
	if want := map[abi.FaultKind]bool{abi.Reseed: true, abi.Pause: true, abi.Late: true, abi.ClockSkew: true}; !reflect.DeepEqual(there, want) {
		t.Errorf("there are faults of the kinds %v, want %v", there, want)
	}
}

// TestBack: a machine starts again when what has ended it is over.
func TestBack(t *testing.T) {
	p := three().plan(new(Cluster).read(input("kill soon", 1, 64, 64, 64)))
	f := p.faults[1]
	if got := p.back(2, f.at+time.Millisecond); got != f.until {
		t.Errorf("killed early: back at %v, want %v", got, f.until)
	}
	late := f.until + time.Millisecond // the operation was the last thing before
	if got := p.back(2, late); got != late {
		t.Errorf("killed late: back at %v, want %v", got, late)
	}
}

// TestWait: what waits for code does so until the next fault of its kind on the same machine. The
// machine is down as long as the schedule says, whenever that is.
func TestWait(t *testing.T) {
	const a, b = 1 << 1, 1 << 2
	p := three().plan(new(Cluster).read(nil))
	p.end = 9
	p.faults = []fault{
		{kind: abi.RareKill, from: a, to: 1, at: 2, until: 3, lasts: 1},
		{kind: abi.Late, from: a, to: 1, at: 3, until: 4, lasts: 1},
		{kind: abi.RarePower, from: b, to: 1, at: 4, until: 5, lasts: 1},
		{kind: abi.RarePower, from: a, to: 1, at: 5, until: 7, lasts: 2},
		{kind: abi.RareKill, from: a, at: 6, until: 7, lasts: 1}, // for a rare operation
	}
	p.wait()
	var got [][2]time.Duration
	for _, f := range p.faults {
		got = append(got, [2]time.Duration{f.at, f.until})
	}
	if want := [][2]time.Duration{{0, 5}, {3, 9}, {4, 9}, {5, 9}, {6, 7}}; !reflect.DeepEqual(got, want) {
		t.Errorf("they wait from and until %v, want %v", got, want)
	}
	if got := p.back(1, 8); got != 10 {
		t.Errorf("killed at 8, the machine is back at %d, want 10", got)
	}
}

func TestShared(t *testing.T) {
	p := three().plan(new(Cluster).read(input("kill", 1, 0, 0, 32)))
	want := &abi.Plan{Machines: 3, Planned: 3}
	for k, name := range []string{"harness", "a", "b", "c"} {
		copy(want.Names[k][:], name)
	}
	copy(want.Faults[:], []abi.Fault{
		{Kind: abi.Reseed, From: 0xf, Arg: p.faults[0].arg},
		{Kind: abi.Kill, From: 1 << 2, Until: 1024000},
		{Kind: abi.Reseed, From: 0xf},
	})
	if got := p.shared(); *got != *want {
		t.Errorf("got %q and %+v", got.Names[:4], got.Faults[:got.Planned])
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
