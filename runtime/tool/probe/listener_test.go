//go:build go1.27

package probe

import (
	"slices"
	"testing"
	"time"
)

// listen sets a listener until the test ends, and returns the number of visits that it has heard of. Like a node,
// it skips a sample that repeats the one before.
func listen(t testing.TB) (heard *int) {
	heard = new(int)
	var latest uint64
	l := &Listener{
		Kinds: VisitPlace | VisitTrue | VisitAgreement | VisitValue | VisitRecord | VisitBin, Tuples: true, Serial: true,
		Visit: func(Visit) { *heard++ },
		IsRepeat: func(_ int, sample uint64) bool {
			isRepeat := sample == latest
			latest = sample
			return isRepeat
		},
	}
	Run{}.Listen(l)
	t.Cleanup(func() { Run{}.Unlisten(l) })
	return heard
}

func TestOrderOfVisits(t *testing.T) {
	agree, action := Declare(VerbAgree, "ordered"), Declare(VerbAction, "ordered")
	always, late := Declare(VerbAlways, "ordered"), DeclareEventually("ordered", time.Second, SurvivesNothing)
	var got []Visit
	observe(t, &Listener{Kinds: ^VisitKind(0), Visit: func(v Visit) { got = append(got, v) }})
	Cover(visitedCover)
	SetBy(visitedSet, 7, 42)
	MaxUint(visitedMax, 7, 3)
	MaxUint(visitedMax, 7, 2) // no record
	Agree(agree, 7, 43)
	Listed(action, 44)
	AlwaysNear(always, 5)
	Eventually(late, 7, "")
	visitedGroup.Sample(7, 0, 0)
	visitedGroup.Sample(7, 0, 1)

	bin := func(title string, nth int) Visit {
		i := slices.Index(program.titles, title)
		return Visit{Kind: VisitBin, ID: FirstItem + ID(i), By: 7, Value: uint64(Items()[i].First + nth)}
	}
	want := []Visit{
		{Kind: VisitPlace, ID: visitedCover},
		{Kind: VisitValue, ID: visitedSet, By: 7, Value: 42},
		{Kind: VisitRecord, ID: visitedMax, By: 7, Value: 4},
		{Kind: VisitAgreement, ID: agree, By: 7, Value: 43},
		{Kind: VisitModifier, ID: action, Value: 44},
		{Kind: VisitTrue, ID: always}, {Kind: VisitNearMiss, ID: always, Value: farthest + 1 - 5},
		{Kind: VisitAntecedent, ID: late, By: 7},
		bin("visited.role", 0), bin("visited.role", 1), bin("visited.change", 0),
	}
	if !slices.Equal(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}

// Each listener hears of its own kinds, in the order of subscription, and what one skips the other still hears.
func TestTwoListeners(t *testing.T) {
	var got []string
	logging := func(who string, kinds VisitKind) *Listener {
		return &Listener{Kinds: kinds, Visit: func(v Visit) {
			n, _ := v.Named()
			got = append(got, who+": "+n.Name)
		}}
	}
	first, second := logging("first", VisitPlace|VisitBin), logging("second", VisitPlace|VisitValue|VisitBin)
	first.IsRepeat = func(int, uint64) bool { return true }
	observe(t, first)
	observe(t, second)
	Run{}.Listen(first) // it keeps its place
	Cover(visitedCover)
	Set(visitedSet, 1)
	visitedGroup.Sample(1, 0, 0)
	Run{}.Unlisten(first)
	Cover(visitedCover)
	Run{}.Unlisten(second)
	Cover(visitedCover)
	want := []string{"first: visited cover", "second: visited cover", "second: visited set", "second: visited.role", "second: visited cover"}
	if !slices.Equal(got, want) || wanted.kinds != 0 {
		t.Errorf("got %q, want %q; the kinds %b are still wanted", got, want, wanted.kinds)
	}
}

func TestANeverBinFailsBeforeTheProcessMayEnd(t *testing.T) {
	g := DeclareGroup(GroupSpec{Name: "forbidding", Points: []PointSpec{{ItemSpec{Name: "p"}, []Bin{{Name: "bad", Kind: Never}}}}})
	var got []string
	observe(t, &Listener{Kinds: NamedKinds, Visit: func(Visit) { got = append(got, "harmless") }})
	observe(t, namedListener(func(NamedVisit) { got = append(got, "may end the process") }))
	defer func() {
		if _, failed := recover().(*Violation); !failed || !slices.Equal(got, []string{"harmless"}) {
			t.Errorf("failed: %v, after the listeners %q", failed, got)
		}
	}()
	g.Sample(0, 0, 0)
}

func TestAListenerCanReadTheTuple(t *testing.T) {
	var plain, named string
	observe(t, &Listener{Kinds: VisitValue, Tuples: true, Visit: func(v Visit) { plain, named = Run{}.ValueNames(v.Value) }})
	SetTuple(visitedSet, HashUint(HashEnum(Hash, time.March), 9))
	if plain != "3, 9" || named != "March, 9" {
		t.Errorf("got %q and %q", plain, named)
	}
}

func TestSkippedSamplesAreCounted(t *testing.T) {
	g := DeclareGroup(GroupSpec{Name: "skipping", Points: points(2), Crosses: []CrossSpec{crossed("pq", 0, 1)}})
	heard := listen(t)
	got := hitsOf(t, func() {
		for _, q := range []int{0, 0, 0, 1} {
			g.Sample(0, 0, 0, q)
		}
	})
	equal(t, got, map[string]uint64{"point p: A": 4, "point q: A": 3, "point q: B": 1, "cross pq: A*A": 3, "cross pq: A*B": 1})
	if *heard != 6 {
		t.Errorf("the listener has heard of %d bins, want 3 of the first sample and 3 of the last", *heard)
	}
}

func TestSamplesWithoutKeyAreNotSkipped(t *testing.T) {
	const points = 20
	g := DeclareGroup(wideSpec("not skipping", points))
	heard := listen(t)
	hitsOf(t, func() {
		g.Sample(0, 0, make([]int, points)...)
		g.Sample(0, 0, make([]int, points)...)
	})
	if want := 2 * (points + 1); *heard != want {
		t.Errorf("the listener has heard of %d bins, want %d", *heard, want)
	}
}

func TestListenedChecksAreCounted(t *testing.T) {
	id := Declare(VerbAlways, "listened")
	heard := listen(t)
	for run := 1; run <= 2; run++ {
		got := hitsOf(t, func() {
			for _, distance := range []uint64{5, 7, 4, 4} {
				AlwaysNear(id, distance)
			}
			if slots := (Run{}).Touched(Slots, nil); len(slots) != 1 || farthest+1-slots[0].Value != 4 {
				t.Errorf("run %d: the slots are %+v, want one with the distance 4", run, slots)
			}
		})
		equal(t, got, map[string]uint64{"always listened: held": 4})
	}
	if *heard != 8 {
		t.Errorf("the listener has heard of %d visits, want 8", *heard)
	}
}

// BenchmarkListened measures visits that bring no news.
func BenchmarkListened(b *testing.B) {
	check := Declare(VerbAlways, "bench listened")
	agree := Declare(VerbAgree, "bench listened")
	state := Declare(VerbState, "bench listened")
	group := DeclareGroup(eightPoints("bench listened"))
	for _, visit := range []struct {
		name string
		make func()
	}{
		{"always", func() { Always(check, true) }},
		{"near", func() { AlwaysNear(check, 3) }},
		{"agree", func() { Agree(agree, 1, 2) }},
		{"state", func() { State(state, 1, 2) }},
		{"sample", func() { group.Sample(0, 0, 1, 1, 0, 1, 1, 1, 2, 3) }},
	} {
		b.Run(visit.name, func(b *testing.B) {
			listen(b)
			enabled(b)
			for i := 0; i < b.N; i++ {
				visit.make()
			}
		})
	}
}
