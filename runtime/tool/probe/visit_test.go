//go:build go1.27

package probe

import (
	"fmt"
	"reflect"
	"strings"
	"testing"
)

var (
	visitedCover = Declare(VerbCover, "visited cover")
	visitedSet   = Declare(VerbSet, "visited set")
	visitedMax   = Declare(VerbMax, "visited max")
	visitedGroup = DeclareGroup(GroupSpec{
		Name: "visited", By: "id",
		Points: []PointSpec{{ItemSpec{Name: "role"}, []Bin{{Name: "follower"}, {Name: "leader"}}}},
		Trans:  []TransSpec{{Name: "change", All: true}},
		Crosses: []CrossSpec{{
			Name: "pair", Axes: []AxisSpec{{0, 'a'}, {0, 'b'}}, Never: [][]int{{1, 1}},
		}},
	})
)

// namedListener returns a listener like that of a cluster, which passes the texts of visits to f.
func namedListener(f func(NamedVisit)) *Listener {
	return &Listener{Kinds: NamedKinds, EndsProcess: true, Visit: func(v Visit) {
		if n, ok := v.Named(); ok {
			f(n)
		}
	}}
}

// underObserver returns what such a listener hears of a run.
func underObserver(run func()) (visits []NamedVisit, samples []Sample) {
	Enable()
	Begin(0)
	defer End()
	l := namedListener(func(v NamedVisit) { visits = append(visits, v) })
	l.Texts, l.Sample = true, func(s Sample) { samples = append(samples, s) }
	Run{}.Listen(l)
	defer Run{}.Unlisten(l)
	run()
	return visits, samples
}

func TestNamesOfVisits(t *testing.T) {
	got, _ := underObserver(func() {
		Cover(visitedCover)
		Cover(visitedCover)
		SetBy(visitedSet, 7, HashBool(HashString(Hash, "x"), true))
		for _, v := range []uint64{3, 2, 4} {
			MaxUint(visitedMax, 0, v)
		}
		visitedGroup.Sample(1, 0, 0)
		visitedGroup.Sample(1, 0, 1)
	})
	want := []NamedVisit{
		{Name: "visited cover"}, {Name: "visited cover"},
		{Name: "visited set", Value: "x, true", By: 7, Holds: true},
		{Name: "visited max", Value: "3", Holds: true, Rank: 4}, {Name: "visited max", Value: "4", Holds: true, Rank: 5},
		{Name: "visited.role", Value: "follower", By: 1, Holds: true},
		{Name: "visited.role", Value: "leader", By: 1, Holds: true}, {Name: "visited.change", Value: "follower=>leader", By: 1},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got  %v\nwant %v", got, want)
	}
}

// A fault at a visit may end the process, so the visit has to know already what until says.
func TestARecordIsVisitedWithItsUntil(t *testing.T) {
	id := Declare(VerbMin, "visited until")
	declared.all[id].Until = true
	got, _ := underObserver(func() {
		for _, v := range []uint64{5, 6, 3, 2} {
			MinUint(id, 7, v)
			Until(id, 7, v == 3)
		}
	})
	var values []string
	for _, v := range got {
		values = append(values, fmt.Sprint(v.Value, " ", v.Retired))
	}
	if want := []string{"5 false", "3 true", "2 true"}; !reflect.DeepEqual(values, want) {
		t.Errorf("got %q, want %q", values, want)
	}
}

func TestMeetingsCrossProcesses(t *testing.T) {
	_, samples := underObserver(func() {
		visitedGroup.Sample(1, 0, 0)
		visitedGroup.Sample(1, 0, 1)
	})
	follower, leader := samples[0], samples[1]
	var x Meetings
	for i, step := range []struct {
		process int
		sample  Sample
		bins    []string
		never   bool
	}{
		{1, follower, nil, false},
		{1, leader, nil, false}, // its own instances are not for Meetings
		{2, follower, []string{"follower*leader", "leader*follower"}, false},
		{2, leader, []string{"leader*leader", "leader*leader"}, true},
	} {
		visits, violation := x.Add(step.process, step.sample)
		var bins []string
		for _, v := range visits {
			bins = append(bins, v.Value)
		}
		if !reflect.DeepEqual(bins, step.bins) || (violation != nil) != step.never {
			t.Errorf("sample %d hits %q and violates %v", i, bins, violation)
		}
	}
	x.Remove(1)
	if visits, _ := x.Add(2, leader); visits != nil {
		t.Errorf("a process that has ended is in %v", visits)
	}
}

// guess makes visitedGroup a guessed one, and returns how many visits of its point the observer hears.
func guess(t testing.TB, period *int) (heard *int) {
	heard, before := new(int), program.injected
	injected.Guessed, program.injected = true, []*Group{visitedGroup}
	l := namedListener(func(v NamedVisit) {
		if v.Holds {
			*heard++
		}
	})
	l.Period = period
	observe(t, l)
	t.Cleanup(func() {
		injected.Guessed, program.injected = false, before
	})
	return heard
}

func TestGuessedGroupsHaveABudget(t *testing.T) {
	period := 0
	heard := guess(t, &period)
	for _, c := range []struct {
		name              string
		guessed           bool
		period, bin, want int
	}{
		{"no period", true, 0, 0, 100},
		{"a written group", false, 1, 0, 100},
		{"a first value", true, 1, 0, 1 + samplesPerPeriod},
		{"another value", true, 1, 1, 1 + samplesPerPeriod},
		{"a change back", true, 1, 0, 1},
		{"the next period", true, 2, 0, samplesPerPeriod},
	} {
		injected.Guessed, period, *heard = c.guessed, c.period, 0
		for range 100 {
			visitedGroup.Sample(1, 0, c.bin)
		}
		if *heard != c.want {
			t.Errorf("%s: %d visits, want %d", c.name, *heard, c.want)
		}
	}
	if n := testing.AllocsPerRun(10, func() { visitedGroup.Sample(1, 0, 0) }); n != 0 {
		t.Errorf("a sample beyond the budget makes %v allocations", n)
	}
}

func BenchmarkGuessedSample(b *testing.B) {
	for period, name := range []string{"unlimited", "budgeted"} {
		b.Run(name, func(b *testing.B) {
			guess(b, &period)
			b.ReportAllocs()
			for i := 0; i < b.N; i++ {
				visitedGroup.Sample(1, 0, 0)
			}
		})
	}
}

// observe lets l listen to a run that lasts until the end of the test.
func observe(t testing.TB, l *Listener) {
	Enable()
	Begin(0)
	Run{}.Listen(l)
	t.Cleanup(func() {
		Run{}.Unlisten(l)
		End()
	})
}

func TestObservedSamplesDoNotAllocate(t *testing.T) {
	var visits, samples int
	l := namedListener(func(NamedVisit) { visits++ })
	l.Sample = func(Sample) { samples++ }
	observe(t, l)
	allocations := testing.AllocsPerRun(10, func() {
		visitedGroup.Sample(1, 0, 0)
		visitedGroup.Sample(1, 0, 1)
	})
	if allocations != 0 || visits == 0 || samples == 0 {
		t.Errorf("%v allocations, with %d visits and %d samples", allocations, visits, samples)
	}
}

// While an observer delays a goroutine at one bin, other goroutines sample the same group.
func TestASampleDuringAVisitLeavesTheOtherVisits(t *testing.T) {
	var got []string
	observe(t, namedListener(func(v NamedVisit) {
		got = append(got, v.Value)
		if v.Value == "leader" {
			visitedGroup.Sample(1, 0, 0)
		}
	}))
	visitedGroup.Sample(1, 0, 0)
	visitedGroup.Sample(1, 0, 1)
	want := []string{"follower", "leader", "follower", "leader=>follower", "follower=>leader"}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func BenchmarkObservedSample(b *testing.B) {
	l := namedListener(func(NamedVisit) {})
	l.Sample = func(Sample) {}
	observe(b, l)
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		visitedGroup.Sample(1, 0, i&1)
	}
}

// A timeline has only the values that are new in a run. These are all.
func TestStatesOfVisits(t *testing.T) {
	id, g := Declare(VerbSet, "mode"), DeclareGroup(nodeSpec("held"))
	var got []string
	Trace(func(string) {})
	observe(t, &Listener{Kinds: NamedKinds, Visit: func(v Visit) {
		if name, value, ok := v.State(); ok {
			got = append(got, name+"="+value)
		}
	}})
	defer Trace(nil)
	observed(t, func() {
		for _, mode := range []string{"on", "off", "on"} {
			Set(id, HashString(Hash, mode))
		}
		g.Sample(1, 0, 0, Outside)
		g.Sample(1, 0, 0, NotSampled)
	})
	if want := "mode=on mode=off mode=on held.role=follower held.role=follower"; strings.Join(got, " ") != want {
		t.Errorf("got %q, want %s", got, want)
	}
}
