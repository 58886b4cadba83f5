package schedule

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/testseed"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// arbitrary is noise for the tests that hold for any bytes. The golden file keeps its seeds.
func arbitrary(seed, n int) []byte { return noise(int(testseed.Of(uint64(seed))), n) }

func TestPositionWrapsAround(t *testing.T) {
	for b := 0; b < 256; b++ {
		input := arbitrary(b, headerBytes+recordBytes)
		input[headerBytes] = byte(b)
		c := shapes[2].spec(fault.All)
		c.LongestOutage, input[headerBytes+machineByte] = DefaultOutage, 1 // else an outage may only wait
		if got := c.Decode(input).events[0].Position; got != b%len(kinds) {
			t.Errorf("byte %d selects event %d of %d", b, got, len(kinds))
		}
	}
}

// TestPrefix: the first events alone have the same steps, up to when the next event would come.
func TestPrefix(t *testing.T) {
	const events = 7
	for seed := 0; seed < 200; seed++ {
		input := arbitrary(seed, 611)
		prefix := shapes[3].convert(fault.All, input[:headerBytes+events*recordBytes]).Steps
		whole := shapes[3].convert(fault.All, input).Steps
		if !reflect.DeepEqual(prefix[:events], whole[:events]) {
			t.Fatalf("steps are %v, want %v", prefix[:events], whole[:events])
		}
		if last := prefix[events]; last.At != whole[events].At || last.Verb != scenario.Wait {
			t.Fatalf("the prefix ends with %v, and the whole goes on with %v", last, whole[events])
		}
	}
}

// TestStartup: in most runs nothing fails before the servers work.
func TestStartup(t *testing.T) {
	const runs = 400
	c, r := shape{machines: 3, startup: time.Minute}.spec(fault.All), mutate.NewRNG(testseed.Of(1), 0, 0)
	early := map[string]int{"decoded": 0, "drawn": 0}
	for seed := 0; seed < runs; seed++ {
		for how, s := range map[string]*scenario.Scenario{"decoded": c.Decode(arbitrary(seed, 17)).Scenario(), "drawn": c.Start(r)} {
			if s.Steps[0].At < c.Startup {
				early[how]++
			}
		}
	}
	for how, n := range early {
		if n < runs/16 || n > runs/4 {
			t.Errorf("in %d of %d %s runs the first event comes early, want one in 8", n, runs, how)
		}
	}
}

// TestWithoutOne: the first machine that is killed stays down, and all others come back.
func TestWithoutOne(t *testing.T) {
	const kill, power = 1, 3
	input := append(make([]byte, headerBytes), kill, 1, 0, 64, 64, 0, kill, 1, 0, 64, 64, 0, power, 2, 0, 64, 64, 0)
	got := fmt.Sprint(shape{machines: 3, withoutOne: true}.convert(fault.All, input).Steps[:3])
	if want := "[at 0s: kill b for ever at 1.536ms: wait at 3.072ms: powercut c for 3.072ms]"; got != want {
		t.Errorf("got %s, want %s", got, want)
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
	new(Spec).widen(s)
	want := `[from 0s to 5s when aimed on a: kill it for 1s from 3s to 9s when aimed on a: delay it by 1ms ` +
		`from 4s to 9s when aimed on b: powercut it for 1s from 5s to 9s when aimed on a: powercut it for 2s from 6s to 7s when rare on a: kill it]`
	if got := fmt.Sprint(s.Steps); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// TestDraw: every event is drawn as a valid step, but for those that change how a run begins, and
// none takes down a machine beyond the limit.
func TestDraw(t *testing.T) {
	c, r := shape{machines: 3, versions: 2, mostDown: 1}.spec(fault.All), mutate.NewRNG(testseed.Of(1), 0, 0)
	drawn := map[scenario.Verb]bool{}
	for n := 0; n < 2000; n++ {
		s := c.Start(r)
		s.Steps[0] = c.Draw(r, s.Seed, State{Now: time.Second})
		if _, err := scenario.Parse(s.Format()); err != nil {
			t.Fatalf("%v in\n%s", err, s.Format())
		}
		drawn[s.Steps[0].Verb] = true
		if step := c.Draw(r, s.Seed, State{Down: 1}); fault.Moves[step.Verb].Has(fault.Stops) {
			t.Fatalf("with a down: %v", step)
		}
	}
	for v, m := range fault.Moves {
		if want := len(m.Events) > 0 && !m.Has(fault.AtStart) && m.Name != fault.Operation; drawn[scenario.Verb(v)] != want {
			t.Errorf("%s is drawn: %v", m.Verb, !want)
		}
	}
}
