//go:build go1.27

package schedule

import (
	"fmt"
	"reflect"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/testseed"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// arbitrary is noise for the tests that hold for any bytes. The golden file keeps its seeds.
func arbitrary(seed, n int) []byte { return noise(int(testseed.Of(uint64(seed))), n) }

func TestPositionWrapsAround(t *testing.T) {
	for b := range 256 {
		input := arbitrary(b, headerBytes+recordBytes)
		input[headerBytes] = byte(b)
		c := shapes[2].spec(fault.All)
		c.LongestOutage, input[headerBytes+machineByte] = scope.DefaultOutage, 1 // else an outage may only wait
		if got := decode(c, input).events[0].Position; got != b%len(kinds) {
			t.Errorf("byte %d selects event %d of %d", b, got, len(kinds))
		}
	}
}

// TestPrefix: the first events alone have the same steps, up to when the next event would come.
func TestPrefix(t *testing.T) {
	const events = 7
	for seed := range 200 {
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
	c, early := shape{machines: 3, startup: time.Minute}.spec(fault.All), 0
	for seed := range runs {
		if decode(c, arbitrary(seed, 17)).Scenario().Steps[0].At < c.Startup {
			early++
		}
	}
	if early < runs/16 || early > runs/4 {
		t.Errorf("in %d of %d runs the first event comes early, want one in 8", early, runs)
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
	s, err := scenario.Parse([]byte(`ijongo scenario 3 for a cluster
until 9s
from 2s to 3s when aimed on a: kill it
from 3s to 4s when aimed on a: delay it by 1ms
from 4s to 5s when aimed on b: powercut it
from 5s to 7s when aimed on a: powercut it
from 6s to 7s when rare on a: kill it`))
	if err != nil {
		t.Fatal(err)
	}
	(&converter{Spec: new(scope.Spec)}).widen(s)
	want := `[from 0s to 5s when aimed on a: kill it for 1s from 3s to 9s when aimed on a: delay it by 1ms ` +
		`from 4s to 9s when aimed on b: powercut it for 1s from 5s to 9s when aimed on a: powercut it for 2s from 6s to 7s when rare on a: kill it]`
	if got := fmt.Sprint(s.Steps); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

// decoded returns the steps of some arbitrary inputs.
func decoded(c *scope.Spec) (steps []scenario.Step) {
	for seed := range 100 {
		steps = append(steps, decode(c, arbitrary(seed, 200)).Scenario().Steps...)
	}
	return steps
}

func TestLinksOfOneServer(t *testing.T) {
	got := map[string]bool{}
	for _, s := range decoded(shapes[0].spec(fault.Slow)) {
		if s.Other.Kind != scenario.None && s.Other.String() != s.Target.String() {
			got[fmt.Sprint(s.Verb, s.Target, s.Other)] = true
		}
	}
	if want := map[string]bool{"slow a harness": true, "slow harness a": true}; !reflect.DeepEqual(got, want) {
		t.Errorf("the links are %v, want %v", got, want)
	}
}

func TestOwnFaults(t *testing.T) {
	c := shapes[2].spec(fault.Kill | fault.Partition)
	c.LongestOutage, c.Own = scope.DefaultOutage, map[string]fault.Class{"a": fault.Slow, "c": 0, scenario.Clients: fault.Partition}
	got := map[string]fault.Class{}
	for _, s := range decoded(c) {
		if s.When != nil {
			s.Target = s.When.On
		}
		for _, name := range append(s.Target.Names, s.Other.Names...) {
			got[name] |= fault.Actions[s.Verb].Class
		}
	}
	want := map[string]fault.Class{"a": fault.Slow, "b": fault.Kill | fault.Partition | fault.Slow, scenario.Clients: fault.Partition}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("the machines have the faults %v, want %v", got, want)
	}
}

// TestDecodedOutages checks that a schedule has at most one outage, within the limit, and goes on after a long one.
func TestDecodedOutages(t *testing.T) {
	for _, limit := range []time.Duration{0, 30 * time.Second, time.Minute} {
		c, long, rest := shapes[3].spec(masks[0]), 0, 0
		c.LongestOutage = limit
		for seed := range 200 {
			s, before := decode(c, arbitrary(seed, 161)).Scenario(), long+rest
			for i, step := range s.Steps {
				switch end := step.At + step.For; {
				case !step.Outage:
				case step.For == scenario.Open:
					rest++
				case step.For > limit || s.Steps[i+1].At < end || s.Until < end+scope.LeastTime:
					t.Fatalf("with the limit %v:\n%s", limit, s.Format())
				default:
					long++
				}
			}
			if long+rest > before+1 {
				t.Fatalf("two outages in\n%s", s.Format())
			}
		}
		if (long > 0) != (limit > 0) || (rest > 0) != (limit >= time.Minute) {
			t.Errorf("with the limit %v there are %d long outages, and %d machines stay down", limit, long, rest)
		}
	}
}
