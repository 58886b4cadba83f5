//go:build go1.27

package generate_test

import (
	"fmt"
	"maps"
	"math/bits"
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/clusters/testcluster"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

func jitterOf(runs ...generate.Outcome) []scenario.Step {
	return slices.DeleteFunc(stepsOf(runs), func(s scenario.Step) bool { return s.Verb != scenario.Jitter })
}

func TestJitterIsNearTheTimeouts(t *testing.T) {
	for _, timeout := range []time.Duration{50 * time.Millisecond, 5 * time.Second} {
		model := testcluster.Servers(3, fault.Slow|fault.Kill)
		for _, timer := range []time.Duration{time.Microsecond, timeout, time.Hour} {
			model.Timeouts |= 1 << (bits.Len64(uint64(timer)) - 1)
		}
		runs := newPlayer(t, model).draw(100, randomFaults)
		for _, s := range jitterOf(runs...) {
			if s.By < timeout/2 || s.By > 32*timeout || s.For <= 0 || s.For+s.By > 10*time.Second {
				t.Errorf("with a timeout of %v: %v", timeout, s)
			}
		}
		runs = slices.DeleteFunc(runs, func(o generate.Outcome) bool { return len(jitterOf(o)) == 0 })
		if len(runs) < 25 || len(runs) > 70 {
			t.Errorf("%d of 100 runs have jitter", len(runs))
		}
	}
}

func TestJitterKeepsToTheHarness(t *testing.T) {
	for name, test := range map[string]struct {
		noJitter bool
		own      map[string]fault.Class
		want     []string
	}{
		"by default": {want: []string{"a", "b", "c", "harness"}},
		"FaultsOn":   {own: map[string]fault.Class{"c": 0, "harness": fault.Partition}, want: []string{"a", "b"}},
		"NoJitter":   {noJitter: true},
	} {
		model := testcluster.Servers(3, fault.Slow)
		model.Spec.Own = test.own
		model.Spec.NoJitter = test.noJitter
		var got []string
		for _, s := range jitterOf(newPlayer(t, model).draw(100, randomFaults)...) {
			got = slices.Concat(got, s.Target.Names, s.Other.Names)
		}
		slices.Sort(got)
		got = slices.Compact(got)
		if !slices.Equal(got, test.want) {
			t.Errorf("%s: %v have jitter, want %v", name, got, test.want)
		}
	}
}

func TestCallsGoOnWhileTwoLinksAreFaulty(t *testing.T) {
	model := testcluster.Store()
	model.Spec.Faults = fault.Partition | fault.Slow
	runs := 0
	for _, o := range newPlayer(t, model).draw(200, manyRequests) {
		ends := map[string]time.Duration{} // of the faults of single links
		requests := 0
		for i, at := range o.Run.Times {
			maps.DeleteFunc(ends, func(_ string, end time.Duration) bool { return end <= at })
			switch s := o.Scenario.Steps[i]; {
			case len(s.Other.Names) == 1:
				ends[fmt.Sprint(s.Target, s.Other)] = at + s.For
			case s.Verb == scenario.Do && len(ends) >= 2:
				requests++
			}
		}
		if requests >= 3 {
			runs++
		}
	}
	if runs < 20 {
		t.Errorf("only %d of 200 runs make three calls while two links are faulty", runs)
	}
}

func TestFaultsMeetOnlyWhatIsUsed(t *testing.T) {
	const a, b = 1, 2
	for name, test := range map[string]struct {
		faults fault.Class
		usage  scope.Usage
		want   []string
	}{
		"nothing":           {faults: fault.Partition | fault.Slow | fault.Disk},
		"writes on a":       {fault.Slow | fault.Disk, scope.Usage{Writes: a}, []string{"faildisk a", "fillblocks a", "filldisk a"}},
		"syncs on b":        {fault.Slow, scope.Usage{Writes: a | b, Syncs: b}, []string{"slowdisk b"}},
		"datagrams one way": {fault.Partition, scope.Usage{Sends: scope.Links{b}}, []string{"block a", "drop a", "partition a", "partition b"}},
		"a connection":      {fault.Partition, scope.Usage{Connects: scope.Links{b}}, []string{"reset a", "reset b"}},
	} {
		model := testcluster.Servers(2, test.faults)
		model.Usage = &test.usage
		drawn := map[string]bool{}
		for _, s := range stepsOf(newPlayer(t, model).draw(40, randomFaults)) {
			if s.Verb != scenario.Wait {
				drawn[fmt.Sprint(s.Verb, s.Target)] = true
			}
		}
		if got := slices.Sorted(maps.Keys(drawn)); !slices.Equal(got, test.want) {
			t.Errorf("%s: the faults are %q, want %q", name, got, test.want)
		}
	}
}

// Episodes have most of the cost of a search with a goal, so that search loses to a random one if they lack a fault.
func TestEpisodesOfAChosenGoalHaveABadNetwork(t *testing.T) {
	const runs = 20
	episodes := generate.Profile{Scenes: scenes(generate.Episodes), Length: 8, Long: true, Goal: "g", Requests: true, Faultless: true}
	for name, test := range map[string]struct {
		chosen, noJitter bool
		least, most      int // runs with jitter
	}{
		"a chosen goal": {chosen: true, least: runs / 2, most: runs},
		"NoJitter":      {chosen: true, noJitter: true},
		"no goal":       {},
	} {
		model := testcluster.Servers(3, fault.Slow|fault.Partition|fault.Kill)
		model.Spec.NoJitter = test.noJitter
		p := newPlayer(t, model)
		p.Goal = test.chosen
		jittered, overlaps := 0, 0
		for _, o := range p.draw(runs, episodes) {
			var until time.Duration // the end of the latest jitter
			for i, at := range o.Run.Times {
				switch s := o.Scenario.Steps[i]; {
				case s.Verb == scenario.Jitter:
					until = at + s.For
				case s.Verb == scenario.Kill && at < until:
					overlaps++
				}
			}
			if until > 0 {
				jittered++
			}
		}
		if jittered < test.least || jittered > test.most || jittered > 0 && overlaps == 0 {
			t.Errorf("%s: %d of %d runs have jitter, and %d crashes come during it", name, jittered, runs, overlaps)
		}
	}
}
