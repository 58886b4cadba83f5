package flake

import (
	"context"
	"fmt"
	"os"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// fakes are tests of the fake world.
func fakes(t *testing.T, names ...string) (tests []*Test) {
	t.Helper()
	t.Setenv("FAKE_WORLD", "1")
	scratch, err := NewScratch()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := scratch.Remove(); err != nil {
			t.Error(err)
		}
	})
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	b := &Binary{Package: "example.com/m", Path: self, Dir: t.TempDir(), GOROOT: "/go", Wall: time.Minute, Scratch: scratch}
	for _, name := range names {
		tests = append(tests, &Test{Binary: b, Name: name})
	}
	return tests
}

// search runs the tests with the seeds 0 to n-1, and shows their flakes.
func search(t *testing.T, n int, tests ...*Test) (shown string, flakes []*Flake) {
	t.Helper()
	s := Search{Seeds: Upto(n), Workers: 2, Found: func(*Flake) {}}
	packages := make(chan []*Test, 1)
	packages <- tests
	close(packages)
	trials, err := s.Run(context.Background(), packages)
	if err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	for _, trial := range trials {
		for _, f := range trial.Flakes {
			fmt.Fprintf(&b, "%s %s, %d needed: %s\n", f.Kind, f.Test, len(f.Needed), f.Failure)
			flakes = append(flakes, f)
		}
	}
	return b.String(), flakes
}

// Each test fails for a reason of its own, and the search says which.
func TestWhy_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for _, c := range []struct{ test, want string }{
		{"TestFine", ""},
		{"TestSkip", ""},
		{"TestOne", "FLAKY TestOne, 1 needed: m_test.go:5: late\n"},
		{"TestTwo", "FLAKY TestTwo, 2 needed: m_test.go:9: late twice\n"},
		{"TestOrder", "RACY TestOrder, 0 needed: m_test.go:11: wrong order\n"},
		{"TestWorld", "WORLD TestWorld, 0 needed: m_test.go:13: no such thing in a world\n"},
		{"TestBusy", "WORLD TestBusy, 0 needed: m_test.go:14: no such thing in a world\n"},
		{"TestLucky", "FAILS TestLucky, 0 needed: m_test.go:18: mostly broken\n"},
		{"TestBroken", "FAILS TestBroken, 0 needed: m_test.go:15: broken\n"},
		{"TestPanics", "FAILS TestPanics, 0 needed: m.go:9: panic: runtime error: index out of range\n"},
		{"TestDeadlock", "FAILS TestDeadlock, 0 needed: m_test.go:19: deadlock: all goroutines are blocked and no timer is pending\n"},
	} {
		if got, _ := search(t, 60, fakes(t, c.test)...); got != c.want {
			t.Errorf("got %swant %s", got, c.want)
		}
	}
}

// A fault of the simulator or the host ends the search, and is no finding.
func TestOurFaults(t *testing.T) {
	for name, lack := range map[string]crash.Resource{
		"TestKernelPanics": "", "TestSchedulerPanics": "", "TestNoThread": crash.Processes, "TestNoProcess": crash.Processes,
	} {
		packages := make(chan []*Test, 1)
		packages <- fakes(t, name)
		close(packages)
		s := Search{Seeds: Upto(5), Workers: 1, Found: func(f *Flake) { t.Errorf("found %+v", f) }}
		_, err := s.Run(t.Context(), packages)
		if e, ok := err.(*crash.Error); !ok || e.Lack != lack || !strings.HasPrefix(e.Detail, name+" with seed 3: ") {
			t.Errorf("%s: got %v, want a lack of %q", name, err, lack)
		}
	}
}

// A few runs are enough to see that a test is broken, as it also fails in plain
// go test.
func TestBrokenSoon(t *testing.T) {
	if got, _ := search(t, 2, fakes(t, "TestBroken")...); got != "FAILS TestBroken, 0 needed: m_test.go:15: broken\n" {
		t.Errorf("got %s", got)
	}
}

// A run that is killed for its real time proves nothing, with a seed or without.
func TestCutShort(t *testing.T) {
	for _, name := range []string{"TestSlowAndFine", "TestSlowWithSeed"} {
		test := fakes(t, name)[0]
		test.Binary.Wall = 500 * time.Millisecond
		if got, flakes := search(t, 2, test); len(flakes) != 1 || flakes[0].Kind != Loose || !flakes[0].Inconclusive() {
			t.Errorf("got %s", got)
		}
	}
}

// Explanations of one failure are one finding or two.
func TestSameCause(t *testing.T) {
	at := func(delay time.Duration, funcs ...string) *Flake {
		return &Flake{Needed: []Disturbance{{For: delay}}, funcs: funcs}
	}
	clock := []Condition{{Name: "clock"}}
	for i, c := range []struct {
		f, g *Flake
		want bool
	}{
		{at(time.Second, "a"), at(time.Minute, "b"), true},
		{at(time.Second, "a"), at(0, "a"), false},
		{at(time.Millisecond, "a", "b"), at(0, "b"), true},
		{at(0, "a"), at(0, "b"), false},
		{at(0, "a"), &Flake{}, true},
		{&Flake{Conditions: clock}, &Flake{}, false},
		{&Flake{Conditions: clock}, &Flake{Conditions: clock, Needed: []Disturbance{{For: time.Second}}}, true},
		{&Flake{With: []string{"TestA"}}, &Flake{With: []string{"TestB"}}, false},
	} {
		if c.f.sameCause(c.g, DefaultMaxDelay) != c.want || c.g.sameCause(c.f, DefaultMaxDelay) != c.want {
			t.Errorf("case %d: want %v", i, c.want)
		}
	}
}

// One that passes in some order is not broken, even if no seed has shown that.
func TestMostOrders(t *testing.T) {
	if got, _ := search(t, 1, fakes(t, "TestMostly")...); got != "RACY TestMostly, 0 needed: m_test.go:12: wrong order\n" {
		t.Errorf("got %s", got)
	}
}

// The search counts seeds, keeps the failing log, and finds the passing run
// that is the same for longest.
func TestNearest_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	_, flakes := search(t, 60, fakes(t, "TestOne")...)
	f := flakes[0]
	if f.Runs != 60 || f.Failed == 0 || f.Failed == 60 {
		t.Errorf("%d of %d", f.Failed, f.Runs)
	}
	if got, want := f.Needed[0].Where.String(), "(*conn).read (m.go:7)"; got != want {
		t.Errorf("%s was late, want %s", got, want)
	}
	want := &Parting{
		Before:  []string{"=== RUN   TestOne", "    m_test.go:3: as always"},
		Failing: []string{"    m_test.go:5: late", "--- FAIL: TestOne (0.00s)"},
		Passing: []string{"--- PASS: TestOne (0.00s)"},
	}
	if !reflect.DeepEqual(f.Parts, want) {
		t.Errorf("got %+v, want %+v", f.Parts, want)
	}
}

// A race is followed to the turn at which it is lost: here the second half of
// the run does not matter.
func TestLost(t *testing.T) {
	_, flakes := search(t, 60, fakes(t, "TestOrder")...)
	test := fakes(t, "TestOrder")[0]
	failed, err := test.run(t.Context(), flakes[0].World)
	if err != nil {
		t.Fatal(err)
	}
	r := reduceFrom(test, failed)
	if choice, err := r.lost(t.Context()); choice != Schedule || err != nil {
		t.Fatal(choice, err)
	}
	if f := r.passing.World.Fork; f == nil || f.Turn != fakeTurns/2 {
		t.Errorf("got %+v, want turn %d", f, fakeTurns/2)
	}
}

// A delay that only changes what a test draws is not the cause of its failure.
func TestControl(t *testing.T) {
	test := fakes(t, "TestDrawn")[0]
	failed, err := test.run(t.Context(), World{Seed: 1, Delays: 10_000})
	if err != nil || !failed.Failed() {
		t.Fatal(failed, err)
	}
	f, err := test.explain(t.Context(), failed)
	if err != nil || f.Kind != Racy || len(f.Needed) > 0 || f.Choice != "" || f.Split != nil {
		t.Errorf("got %+v, %v", f, err)
	}
}

// A run that is not the same again is called that, with the first difference.
func TestLoose(t *testing.T) {
	_, flakes := search(t, 20, fakes(t, "TestLoose")...)
	f := flakes[0]
	if f.Kind != Loose || f.Split == nil || f.Split.One.Number != 2 {
		t.Errorf("got %s, %+v", f.Kind, f.Split)
	}
}

func TestSlack(t *testing.T) {
	packages := make(chan []*Test, 1)
	packages <- fakes(t, "TestFine", "TestSlow")
	close(packages)
	list, err := Slacks(t.Context(), packages, 2)
	if err != nil {
		t.Fatal(err)
	}
	if s := list[0]; s.Test != "TestSlow" || s.Times != 128 || s.Failure.String() != "m_test.go:21: too slow" {
		t.Errorf("got %+v", s)
	}
	if s := list[1]; s.Test != "TestFine" || s.Times != 0 {
		t.Errorf("got %+v", s)
	}
}

// The time limit ends a search without end, and what it has found is explained. On a
// busy machine that needs a longer one.
func TestFor(t *testing.T) {
	tests := fakes(t, "TestOrder")
	for limit := 500 * time.Millisecond; ; limit *= 4 {
		packages := make(chan []*Test, 1)
		packages <- tests
		s := Search{Seeds: Upto(0), For: limit, Workers: 2, Found: func(*Flake) {}}
		trials, err := s.Run(t.Context(), packages) // more packages might come
		if err != nil {
			t.Fatal(err)
		}
		if len(trials) == 1 && len(trials[0].Flakes) == 1 {
			return
		}
		if limit > time.Minute {
			t.Fatalf("got %+v", trials)
		}
	}
}
