//go:build go1.27

package probe

import (
	"math"
	"reflect"
	"testing"
)

// heard returns the names and values that an observer hears of a run, and checks that the
// ranks of near misses rise.
func heard(t *testing.T, run func()) (list []string) {
	t.Helper()
	visits, _ := underObserver(run)
	var best uint64
	for _, v := range visits {
		list = append(list, v.Name+" "+v.Value)
		if v.Value != "" {
			if v.Rank <= best || !v.Holds {
				t.Errorf("%+v comes after rank %d", v, best)
			}
			best = v.Rank
		}
	}
	return list
}

func TestNearMisses(t *testing.T) {
	safe, full, gap := Declare(VerbAlways, "safe"), Declare(VerbSometimes, "full"), Declare(VerbSometimes, "gap")
	agreed, place := Declare(VerbAgree, "agreed"), Declare(VerbPlace, "beforeSync")
	for _, c := range []struct {
		name string
		run  func()
		want []string
	}{
		{"always", func() { AlwaysNear(safe, 199); AlwaysNear(safe, 203); AlwaysNear(safe, 1) },
			[]string{"safe ", "near(safe) 199", "safe ", "safe ", "near(safe) 1"}},
		{"sometimes", func() { SometimesNear(full, 102); SometimesNear(full, 1); SometimesNear(full, 0) },
			[]string{"near(full) 102", "near(full) 1", "full "}},
		{"a gap is not a hit", func() { SometimesGap(gap, false, 7); SometimesGap(gap, false, 5); SometimesGap(gap, true, 0) },
			[]string{"near(gap) 3", "gap "}},
		{"agree", func() {
			Agree(agreed, 1, 7)
			Agree(agreed, 1, 7)
			Agree(agreed, 9, 8)
			Agree(agreed, 10, 8)
			Agree(agreed, 11, 7)
		},
			[]string{"near(agreed) 99", "near(agreed) 4", "near(agreed) 1"}},
		{"hashed keys are never close", func() { Agree(agreed, 1<<60, 7); Agree(agreed, 1<<60+1, 8) }, nil},
		{"place", func() { Place(place) }, []string{"beforeSync "}},
	} {
		if got := heard(t, c.run); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
	if got := violation(func() { AlwaysNear(safe, 0) }); got != "ijon: violated: always safe" {
		t.Errorf("at distance 0: %q", got)
	}
}

// TestNearMissAcrossProcesses makes each run a process of one cluster.
func TestNearMissAcrossProcesses(t *testing.T) {
	leader, table := Declare(VerbAgree, "elected"), map[uint64]uint64{}
	l := &Listener{Compare: func(key, value uint64) string {
		if old, ok := table[key]; ok && old != value {
			return "elsewhere"
		}
		table[key] = value
		return ""
	}}
	Run{}.Listen(l)
	defer Run{}.Unlisten(l)
	for _, c := range []struct {
		term, node uint64
		want       []string
	}{{2, 1, nil}, {5, 2, nil}, {6, 2, nil}, {7, 3, []string{"near(elected) 1"}}} {
		if got := heard(t, func() { Agree(leader, c.term, c.node) }); !reflect.DeepEqual(got, c.want) {
			t.Errorf("term %d: got %q, want %q", c.term, got, c.want)
		}
	}
}

func TestMargins(t *testing.T) {
	for i, c := range [][2]uint64{
		{MarginInt(3, 3, 1), 1}, {MarginInt(-2, 2, 0), 3}, {MarginInt(math.MinInt64, math.MaxInt64, 1), 64},
		{MarginUint(4, 3, 1), 2}, {MarginUint(0, 0, 0), 1},
		{MarginFloat(1, 1, 1), 1}, {MarginFloat(0, 0.5, 0), 32}, {MarginFloat(0, math.Inf(1), 0), 64}, {MarginFloat(0, math.NaN(), 0), NoMargin},
	} {
		if c[0] != c[1] {
			t.Errorf("margin %d is %d, want %d", i, c[0], c[1])
		}
	}
}

func BenchmarkAlwaysNear(b *testing.B) {
	id := Declare(VerbAlways, "bench")
	enabled(b)
	for i := 0; i < b.N; i++ {
		AlwaysNear(id, MarginInt(int64(i&255), 300, 1))
	}
}

func BenchmarkPlace(b *testing.B) {
	id := Declare(VerbPlace, "bench")
	enabled(b)
	observe(b, namedListener(func(NamedVisit) {}))
	for i := 0; i < b.N; i++ {
		Place(id)
	}
}
