//go:build go1.27

package clock

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

const ms = time.Millisecond

func TestTheNetworkCatchesUpWithWork(t *testing.T) {
	for _, c := range []struct {
		name                    string
		work, limit, untilTimer time.Duration
		wantPassed, wantOfANode time.Duration
	}{
		{"until the limit", 0, 5 * ms, Never, 5 * ms, 5 * ms},
		{"until a timer", 0, 5 * ms, 2 * ms, 2 * ms, 2 * ms},
		{"work passes first", 3 * ms, 5 * ms, Never, 5 * ms, 5 * ms},
		{"work beyond the limit", 7 * ms, 5 * ms, Never, 5 * ms, 7 * ms},
		{"a due timer comes before short work", 3 * ms, 5 * ms, 0, 0, 3 * ms},
		{"but not before a latency of work", 10 * ms, 20 * ms, 0, 10 * ms, 10 * ms},
	} {
		var clocks Clocks
		clocks.Reset(2, 1)
		clocks.Spend(c.work)
		passed := clocks.Pass(c.limit, c.untilTimer, 10*ms)
		if passed != c.wantPassed || clocks.Now() != passed || clocks.Of(1) != c.wantOfANode || clocks.HaveDrifted() {
			t.Errorf("%s: %v pass, and the clocks are %+v", c.name, passed, clocks)
		}
	}
}

func TestDrift(t *testing.T) {
	var clocks Clocks
	clocks.Reset(3, 1)
	clocks.Tick(course.Only(1)|course.Only(2), ms)
	if !clocks.HaveDrifted() || clocks.Furthest() != 1 || clocks.Now() != 0 || clocks.After(1, -ms) != ms || clocks.After(1, math.MaxInt64) < Never {
		t.Errorf("the clocks are %+v", clocks)
	}
}

func TestTimersFireInOrder(t *testing.T) {
	var timers Timers
	var fired string
	set := func(id uint64, due, period time.Duration) {
		timers.Add(Timer{ID: id, Due: due, Period: period, Call: func() { fired += fmt.Sprint(id) }})
	}
	set(1, 5*ms, 0)
	set(2, 2*ms, 2*ms)
	set(3, 5*ms, 0)
	set(4, ms, 0)
	set(0, time.Second, 0)
	timers.Stop(4)
	for timers.Next() <= 9*ms {
		timers.Take(9 * ms)()
	}
	if fired != "213" || timers.Next() != 11*ms {
		t.Errorf("the timers %s have fired, and the next is due at %v; want 213, and a single tick that is due at 11ms", fired, timers.Next())
	}
	if timers.StopOwn(); timers.Next() != time.Second {
		t.Errorf("the next timer is due at %v, want that of the sockets", timers.Next())
	}
}

func TestAgendaKeepsTheOrderOfEqualTimes(t *testing.T) {
	var agenda Agenda
	for fault, at := range []time.Duration{5 * ms, 2 * ms, 5 * ms} {
		agenda.Add(Ending{At: at, Fault: fault})
	}
	until := agenda.Until(ms)
	got := []int{agenda.Take().Fault, agenda.Take().Fault, agenda.Take().Fault}
	if until != ms || !slices.Equal(got, []int{1, 0, 2}) || agenda.Until(ms) != Never {
		t.Errorf("the faults end in the order %v, the first after %v", got, until)
	}
}
