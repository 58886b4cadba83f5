//go:build go1.27

package funnel

import (
	"reflect"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func at(seconds int) wire.Moment {
	return wire.Moment{Order: int64(seconds), Time: time.Duration(seconds) * time.Second, Way: uint64(seconds)}
}

// countRuns returns the counts of some runs, each of which passes the two stages of a suspicion at 10s and at 20s.
func countRuns(class verdict.Class, runs ...wire.Chronicle) wire.Funnel {
	const first, last = 0, 2
	items := []probe.Item{{Kind: "seq", Name: "s", Key: "s", Goal: "s", Bins: []probe.Bin{
		{Name: "1/2 crash"}, {Name: "1/2 dropped", Kind: probe.Info}, {Name: "2/2 start"}, {Name: "2/2 dropped", Kind: probe.Info},
	}}}
	c := NewCounter(Questions("s", items, nil, nil), items)
	for _, run := range runs {
		c.Hit(first)
		c.Hit(last)
		run.Bins = []wire.FirstHit{{Bin: first, At: at(10)}, {Bin: last, At: at(20)}}
		c.End(Ending{Class: class, Chronicle: &run})
	}
	return c.Take().Each[0]
}

func TestFaultsCountFromTheFirstStageOn(t *testing.T) {
	kinds := []wire.FaultKind{{Name: "partition", Needed: true, Limit: time.Minute}}
	for name, c := range map[string]struct {
		fault     wire.PastFault
		longest   time.Duration
		isMissing bool
	}{
		"before":       {wire.PastFault{Began: at(1), Until: 9 * time.Second}, 0, true},
		"partly after": {wire.PastFault{Began: at(1), Until: 61 * time.Second}, 51 * time.Second, true},
		"the longest":  {wire.PastFault{Began: at(10), Until: 70 * time.Second}, time.Minute, false},
		"idle":         {wire.PastFault{Began: at(10), Until: 70 * time.Second, Idle: true}, 0, true},
		"crowded":      {wire.PastFault{Began: at(10), Until: 15 * time.Second, IsAtEnd: true}, 5 * time.Second, false},
	} {
		got := countRuns(verdict.Pass, wire.Chronicle{Kinds: kinds, Faults: []wire.PastFault{c.fault}}).Bounds.Faults[0]
		if got.Longest != c.longest || got.IsMissing() != c.isMissing {
			t.Errorf("%s: got %+v, want %v and missing=%v", name, got, c.longest, c.isMissing)
		}
	}
}

func TestRunCountsOnlyForLaterChecks(t *testing.T) {
	final := func(name string, made int64) wire.PastCheck {
		return wire.PastCheck{Name: name, Role: wire.Final, Made: made, Closed: made}
	}
	hangUp := wire.PastCheck{Name: "close", Role: wire.Occasional, Made: 30}
	for name, c := range map[string]struct {
		class  verdict.Class
		run    wire.Chronicle
		ends   wire.Ends
		checks []verdict.CheckBound
	}{
		"after": {verdict.Pass, wire.Chronicle{Checks: []wire.PastCheck{final("equal", 30), {Name: "always", Made: 15}}},
			wire.Ends{Passed: 1}, []verdict.CheckBound{{Name: "equal", Runs: 1, Needed: true}}},
		"before the stop": {verdict.Pass, wire.Chronicle{Checks: []wire.PastCheck{final("equal", 15), final("stops", 30)}}, wire.Ends{Late: 1}, nil},
		"blind":           {verdict.Pass, wire.Chronicle{Checks: []wire.PastCheck{{Name: "always", Made: 12, Closed: 15}}}, wire.Ends{Late: 1}, nil},
		"never made": {verdict.Pass, wire.Chronicle{Checks: []wire.PastCheck{final("equal", 0)}},
			wire.Ends{Passed: 1}, []verdict.CheckBound{{Name: "equal", Needed: true}}},
		"cut":     {verdict.Pass, wire.Chronicle{IsCut: true}, wire.Ends{Excused: 1}, nil},
		"excused": {verdict.Untold, wire.Chronicle{Waived: true, Checks: []wire.PastCheck{final("equal", 0), final("stops", 30)}}, wire.Ends{Excused: 1}, nil},
		"hung up": {verdict.Untold, wire.Chronicle{Waived: true, Checks: []wire.PastCheck{final("equal", 0), hangUp}},
			wire.Ends{Passed: 1}, []verdict.CheckBound{{Name: "close", Runs: 1}}},
		"undecided": {verdict.Untold, wire.Chronicle{Checks: []wire.PastCheck{hangUp}}, wire.Ends{Excused: 1}, nil},
	} {
		got := countRuns(c.class, c.run)
		if got.Ends != c.ends || !reflect.DeepEqual(got.Bounds.Checks, c.checks) {
			t.Errorf("%s: got %+v and %+v, want %+v and %+v", name, got.Ends, got.Bounds.Checks, c.ends, c.checks)
		}
	}
}

func TestRunsWithOneWayCountOnce(t *testing.T) {
	if got := countRuns(verdict.Pass, wire.Chronicle{}, wire.Chronicle{}, wire.Chronicle{}); got.Ends.Passed != 3 || len(got.Ways) != 1 {
		t.Errorf("%d runs have passed on %d ways, want 3 on 1", got.Ends.Passed, len(got.Ways))
	}
}
