//go:build go1.26

package ijon

import (
	"fmt"
	"reflect"
	"testing"
)

var (
	visitedCover = Declare(VerbCover, "visited cover")
	visitedSet   = Declare(VerbSet, "visited set")
	visitedMax   = Declare(VerbMax, "visited max")
	visitedGroup = DeclareGroup(GroupSpec{
		Name: "visited", By: "id",
		Points: []PointSpec{{ItemSpec{Name: "role"}, []Bin{{Name: "follower"}, {Name: "leader"}}}},
		Trans:  []TransSpec{{ItemSpec: ItemSpec{Name: "change"}, All: true}},
		Crosses: []CrossSpec{{
			ItemSpec: ItemSpec{Name: "pair"}, Axes: []AxisSpec{{0, 'a'}, {0, 'b'}}, Never: [][]int{{1, 1}},
		}},
	})
)

// underObserver returns what an observer hears of a run.
func underObserver(run func()) (visits []Visit, samples []Sample) {
	Enable()
	Begin(0)
	defer End()
	Run{}.Observe(Observer{
		Visit:  func(v Visit) { visits = append(visits, v) },
		Sample: func(s Sample) { samples = append(samples, s) },
		Values: true,
	})
	defer Run{}.Observe(Observer{})
	run()
	return visits, samples
}

func TestObserverHearsEachVisit(t *testing.T) {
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
	want := []Visit{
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
	declared.all[int(id)-len(injected.Annotations)].Until = true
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
	observe(t, Observer{Period: period, Visit: func(v Visit) {
		if v.Holds {
			*heard++
		}
	}})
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
		for i := 0; i < 100; i++ {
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

// observe sets an observer for a run that lasts until the end of the test.
func observe(t testing.TB, o Observer) {
	Enable()
	Begin(0)
	Run{}.Observe(o)
	t.Cleanup(func() {
		Run{}.Observe(Observer{})
		End()
	})
}

func TestObservedSamplesDoNotAllocate(t *testing.T) {
	var visits, samples int
	observe(t, Observer{Visit: func(Visit) { visits++ }, Sample: func(Sample) { samples++ }})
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
	observe(t, Observer{Visit: func(v Visit) {
		got = append(got, v.Value)
		if v.Value == "leader" {
			visitedGroup.Sample(1, 0, 0)
		}
	}})
	visitedGroup.Sample(1, 0, 0)
	visitedGroup.Sample(1, 0, 1)
	want := []string{"follower", "leader", "follower", "leader=>follower", "follower=>leader"}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func BenchmarkObservedSample(b *testing.B) {
	observe(b, Observer{Visit: func(Visit) {}, Sample: func(Sample) {}})
	b.ReportAllocs()
	for i := 0; i < b.N; i++ {
		visitedGroup.Sample(1, 0, i&1)
	}
}
