//go:build go1.27

package environment

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

const a, b = 0, 1

// A diary is a harness of two nodes that write down what happens to them. The operation makes a node send a message to
// the other, and append a record that it does not sync.
type diary struct {
	entries []string
	spec    Spec
}

func (d *diary) note(p *Process, format string, args ...any) {
	d.entries = append(d.entries, course.Name(p.ID())+" "+fmt.Sprintf(format, args...))
}

// play takes some steps. It returns the world, and the entries until the end of the recovery.
func (d *diary) play(t *testing.T, steps ...course.Step) (*World, string) {
	t.Helper()
	s := &d.spec
	s.Nodes, s.Timeout, s.Recovery, s.Faults, s.Ops = 2, time.Second, time.Minute, nemesis.DefaultFaults, []course.Op{{Name: "tell"}}
	s.IsMessage = func(any) bool { return true }
	s.Start = func(p *Process) any {
		d.note(p, "starts with %d", p.Storage.Open("wal").Len())
		return p
	}
	s.Receive = func(node any, _ int, message any) { d.note(node.(*Process), "gets %v", message) }
	s.Do = []func(any, Request){func(node any, r Request) {
		p := node.(*Process)
		p.Storage.Append(p.Storage.Open("wal"), r.ID)
		p.Send(1-p.ID(), r.ID)
		p.After(100*time.Millisecond, 0, func() { d.note(p, "wakes") })
	}}
	h, err := NewHarness(func(func(course.Setting) int) (*Spec, error) { return s, nil }, nil)
	if err != nil {
		t.Fatal(err)
	}
	w := New(h)
	if failure, err := w.Follow(&course.Course{Pace: course.LeastPace(), Steps: steps}); failure != nil || err != nil {
		t.Fatal(failure, err)
	}
	return w, strings.Join(d.entries[2:], "; ")
}

func on(node int, verb nemesis.Verb) course.Step {
	return course.Step{Verb: verb, Nodes: course.Only(node)}
}

func crashes(node int, c course.Crash) course.Step {
	return course.Step{Verb: nemesis.Kill, Nodes: course.Only(node), Crash: c}
}

func after(d time.Duration) course.Step { return course.Step{Verb: nemesis.Wait, Time: d} }

func TestTheLifeOfAProcess(t *testing.T) {
	tell, kill, second := on(a, nemesis.Do), course.Crash{Loses: course.LosesNothing}, after(time.Second)
	for name, c := range map[string]struct {
		steps []course.Step
		want  string
	}{
		"without faults":                 {[]course.Step{tell}, "b gets 1; a wakes"},
		"a kill keeps only the disk":     {[]course.Step{tell, crashes(a, kill)}, "a starts with 1; b gets 1"},
		"a power cut loses the record":   {[]course.Step{tell, crashes(a, course.Crash{})}, "a starts with 0; b gets 1"},
		"a node that is down loses mail": {[]course.Step{crashes(b, kill), tell, second}, "a wakes; b starts with 0"},
		"a paused node gets it later":    {[]course.Step{on(b, nemesis.Pause), tell, second}, "a wakes; b gets 1"},
		"a paused node takes no request": {[]course.Step{on(a, nemesis.Pause), tell}, ""},
		"a crash comes before a send": {
			[]course.Step{crashes(a, course.Crash{Loses: course.LosesNothing, Before: course.Send, Nth: 1, Restart: true}), tell}, "a starts with 1",
		},
	} {
		if _, got := new(diary).play(t, c.steps...); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestMildnessFollowsFromTheSteps(t *testing.T) {
	pause := func(d time.Duration) []course.Step {
		return []course.Step{on(b, nemesis.Pause), after(d), on(b, nemesis.Resume), after(time.Second)}
	}
	const brief = 100 * time.Millisecond
	for name, c := range map[string]struct {
		steps  []course.Step
		isMild bool
	}{
		"two brief faults": {slices.Concat(pause(brief), pause(brief)), true},
		"three":            {slices.Concat(pause(brief), pause(brief), pause(brief)), false},
		"a long one":       {pause(2 * brief), false},
		"another kind":     {[]course.Step{crashes(a, course.Crash{Restart: true})}, false},
	} {
		d := diary{spec: Spec{Mild: Mild{Count: 2, Longest: brief, Faults: nemesis.Pauses}}}
		if w, _ := d.play(t, c.steps...); w.WasMild() != c.isMild {
			t.Errorf("%s: the run is mild: %v", name, w.WasMild())
		}
	}
}

func TestASeriesOfFaultsIsBounded(t *testing.T) {
	d := diary{spec: Spec{FaultsBounded: true, LongestFault: 2 * time.Second}}
	w, got := d.play(t, crashes(b, course.Crash{}), after(3*time.Second), crashes(a, course.Crash{}))
	if got != "b starts with 0" || !w.Tally.Shortened || w.Tally.LongestFault != 2*time.Second {
		t.Errorf("got %q after a fault of %v, want that b starts after 2s, and a does not crash", got, w.Tally.LongestFault)
	}
}
