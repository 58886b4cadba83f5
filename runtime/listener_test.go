//go:build go1.26

package ijon

import "testing"

// listen sets a listener until the test ends, and returns the number of visits that it has heard of. Like a node,
// it skips a sample that repeats the one before.
func listen(t testing.TB) (heard *int) {
	heard = new(int)
	var latest uint64
	hadTrail := trail.on
	Run{}.Listen(func(ID, uint64) { *heard++ })
	Run{}.SkipSamples(func(_ int, sample uint64) bool {
		isRepeat := sample == latest
		latest = sample
		return isRepeat
	})
	t.Cleanup(func() {
		Run{}.Listen(nil)
		Run{}.SkipSamples(nil)
		trail.on = hadTrail
	})
	return heard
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
