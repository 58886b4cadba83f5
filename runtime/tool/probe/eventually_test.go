//go:build go1.27

package probe

import (
	"reflect"
	"strings"
	"testing"
	"time"
)

// endings returns the hits of the bins of an eventually that have any.
func endings(id ID) map[string]uint64 {
	all := map[string]uint64{}
	for i, bin := range eventuallyBins {
		if n := hits[propertyBin[id]+uint32(i)]; n > 0 {
			all[bin.Name] = n
		}
	}
	return all
}

// monitor makes the process part of a cluster, until the test ends.
func monitor(t testing.TB, f func(Obligation)) {
	Run{}.Simulate(&World{Monitor: f})
	t.Cleanup(func() { Run{}.Simulate(nil) })
}

func TestEventuallyOnlyCountsWithoutACluster(t *testing.T) {
	id := DeclareEventually("alone", time.Nanosecond, SurvivesNothing)
	r := observed(t, func() {
		Fulfill(id, 1)
		Eventually(id, 1, "")
		Eventually(id, 2, "")
		Fulfill(id, 3)
		Fulfill(id, 1)
		Fulfill(id, 1)
	})
	if got, want := endings(id), (map[string]uint64{"opened": 2, "met": 1}); !reflect.DeepEqual(got, want) || r.Oracle() != "" {
		t.Errorf("bins %v, want %v; oracle %q", got, want, r.Oracle())
	}
	observed(t, func() { Fulfill(id, 2) })
	if got := endings(id); len(got) > 0 {
		t.Errorf("an obligation has outlived its run: %v", got)
	}
}

func TestEventuallyTellsMonitorAndObserver(t *testing.T) {
	id := DeclareEventually("told", time.Second, SurvivesCrash)
	var told []Obligation
	monitor(t, func(o Obligation) { told = append(told, o) })
	states := heard(t, func() {
		Eventually(id, 7, "x.go:1:2", 7)
		Fulfill(id, 7)
		Waive(id, 8)
		WaiveAll(id)
	})
	want := []Obligation{
		{ID: id, Verb: VerbEventually, By: 7, Pos: "x.go:1:2", Key: [48]byte{'7'}},
		{ID: id, Verb: VerbFulfill, By: 7}, {ID: id, Verb: VerbWaive, By: 8}, {ID: id, Verb: VerbWaive, AnyKey: true},
	}
	if !reflect.DeepEqual(told, want) {
		t.Errorf("the monitor is told %+v", told)
	}
	if want := []string{"eventually(told) ", "told "}; !reflect.DeepEqual(states, want) {
		t.Errorf("the observer hears %q, want %q", states, want)
	}
}

func TestKeyOfAnObligation(t *testing.T) {
	long := strings.Repeat("x", 60)
	for want, key := range map[string][]any{
		"":                     nil,
		"log, -3, 200, true":   {"log", int8(-3), byte(200), true},
		"1, #beef":             {1, struct{ n int }{2}},
		"#beef":                {nil},
		long[:48]:              {long, 1},
		"18446744073709551615": {^uint64(0)},
	} {
		o := Obligation{By: 0x1234beef}
		o.setKey(key)
		if got := strings.TrimRight(string(o.Key[:]), "\x00"); got != want {
			t.Errorf("%v: %q, want %q", key, got, want)
		}
	}
}

func TestNearMissesOfEventually(t *testing.T) {
	id := DeclareEventually("close", 2*time.Second, SurvivesNothing)
	var records []string
	end := func(how Ending, took time.Duration) {
		if v, ok := (Run{}).Ended(id, how, took); ok {
			records = append(records, v.Name+" "+v.Value)
		}
	}
	own := heard(t, func() {
		end(Met, 0)
		end(Met, 500*time.Millisecond)
		end(Met, 500*time.Millisecond)
		end(Met, 400*time.Millisecond)
		end(Dropped, time.Second)
		end(Early, 0)
		end(Met, 2*time.Second)
		end(Late, 3*time.Second)
	})
	if want := []string{"near(close) 100", "near(close) 75", "near(close) 1"}; !reflect.DeepEqual(records, want) || own != nil {
		t.Errorf("records %q, want %q; the observer hears %q", records, want, own)
	}
	if got, want := endings(id), (map[string]uint64{"met": 5, "late": 1, "early": 1, "dropped": 1}); !reflect.DeepEqual(got, want) {
		t.Errorf("bins %v, want %v", got, want)
	}
	if slots := (Run{}).Touched(Slots, nil); len(slots) != 1 || describe(id).Format(slots[0].Value) != "1" {
		t.Errorf("the feedback is %+v", slots)
	}
}

func TestDeclareEventuallyNeedsATime(t *testing.T) {
	if got := violation(func() { DeclareEventually("never", 0, SurvivesNothing) }); !strings.Contains(got, "must be positive") {
		t.Errorf("panics with %q", got)
	}
}

// eachListener runs an antecedent and its consequent without an engine, with one, and in a cluster.
func eachListener(t testing.TB, run func(name string, pair func(n uint64))) {
	id, shard := DeclareEventually("hot", time.Second, SurvivesNothing), strings.Repeat("s", 3)
	pair := func(n uint64) {
		by := HashUint(HashString(Hash, shard), n)
		Eventually(id, by, "x.go:1:2", shard, n)
		Fulfill(id, by)
	}
	disable()
	run("inert", pair)
	observed(t, func() {
		run("engine", pair)
		monitor(t, func(Obligation) {})
		run("cluster", pair)
	})
}

func TestEventuallyDoesNotAllocate(t *testing.T) {
	eachListener(t, func(name string, pair func(uint64)) {
		if n := testing.AllocsPerRun(100, func() { pair(1000) }); n > 0 {
			t.Errorf("%s: %v allocations", name, n)
		}
	})
}

func BenchmarkEventually(b *testing.B) {
	eachListener(b, func(name string, pair func(uint64)) {
		b.Run(name, func(b *testing.B) {
			b.ReportAllocs()
			for i := 0; i < b.N; i++ {
				pair(uint64(i))
			}
		})
	})
}
