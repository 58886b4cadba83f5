//go:build go1.27

package trial

import (
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

var kinds = []wire.FaultKind{
	{Name: "partition", Needed: true, Limit: time.Minute, IsAbsence: true},
	{Name: "kill", Needed: true, Limit: time.Minute, IsAbsence: true},
	{Name: "lose", Needed: true},
	{Name: "duplicate", Needed: true},
}

// search makes runs that all reach a goal during a brief partition. A trial costs ten of the others, and passes if the
// function says so. It returns the orders, and the faults that are still missing.
func search(seed uint64, runs int, passes func(Order) bool) (orders []Order, missing []verdict.FaultBound) {
	items := []probe.Item{{Kind: "cover", Name: "c", Goal: "g", Bins: []probe.Bin{{Name: "hit"}}}}
	counter, p := funnel.NewCounter(funnel.Questions("g", items, nil, nil), items), NewPlanner(mutate.NewRNG(seed, 0, 0))
	stage := wire.Moment{Order: 1, Time: time.Second}
	for range runs {
		c := wire.Chronicle{Kinds: kinds, Cost: 1, Bins: []wire.FirstHit{{At: stage}}, Faults: []wire.PastFault{{Began: stage, Until: 2 * time.Second}}}
		add := func(kind string, lasts time.Duration) {
			i := slices.IndexFunc(kinds, func(k wire.FaultKind) bool { return k.Name == kind })
			c.Faults = append(c.Faults, wire.PastFault{Kind: max(i, 0), Began: stage, Until: stage.Time + lasts})
		}
		class, before := verdict.Pass, len(orders)
		if p.Prepare(); len(orders) > before {
			o := orders[before]
			add(o.Long, o.Lasts)
			for _, kind := range o.Brief {
				add(kind, 0)
			}
			if c.Cost = 10; !passes(o) {
				class = verdict.Known
			}
		}
		counter.Hit(0)
		counter.End(funnel.Ending{Class: class, Chronicle: &c})
		p.Ran(&c, counter.Passages(), record(&orders, false))
	}
	return orders, counter.Take().Each[0].Bounds.Missing().Faults
}

func TestFewTrialsEarnAnAnswer(t *testing.T) {
	for seed := range uint64(20) {
		orders, missing := search(seed, 3, func(Order) bool { return true })
		if len(missing) > 0 || orders[0].Prolonged == nil || orders[0].Lasts != time.Minute {
			t.Errorf("seed %d: %+v are missing after %+v, whose first should prolong the partition", seed, missing, orders)
		}
	}
}

func TestFaultThatNeverPassesSpoilsNeitherOthersNorTheSearch(t *testing.T) {
	const runs = 5000
	for seed := range uint64(20) {
		orders, missing := search(seed, runs, func(o Order) bool { return !slices.Contains(o.Brief, "lose") })
		if len(missing) != 1 || missing[0].Kind != "lose" {
			t.Errorf("seed %d: %+v are missing, want only lose", seed, missing)
		}
		if len(orders) > runs/50 {
			t.Errorf("seed %d: %d trials exceed their share", seed, len(orders))
		}
	}
}

// record returns an engine that notes the orders that it takes.
func record(orders *[]Order, takesDirect bool) func() Base {
	return func() Base {
		return func(o Order) bool {
			if o.Direct != "" && !takesDirect {
				return false
			}
			*orders = append(*orders, o)
			return true
		}
	}
}

// blocked returns the orders for a suspicion whose runs all stop after the first stage, during a partition.
func blocked(runs int, takesDirect bool) (orders []Order) {
	items := []probe.Item{{Kind: "seq", Name: "s", Key: "s", Goal: "s", Bins: []probe.Bin{
		{Name: "1/2 partition"}, {Name: "1/2 dropped", Kind: probe.Info}, {Name: "2/2 expired"}, {Name: "2/2 dropped", Kind: probe.Info},
	}}}
	counter, p := funnel.NewCounter(funnel.Questions("s", items, nil, nil), items), NewPlanner(mutate.NewRNG(1, 0, 0))
	stage := wire.Moment{Order: 1, Time: time.Second}
	for range runs {
		c := &wire.Chronicle{Kinds: kinds, Cost: 1, Bins: []wire.FirstHit{{At: stage}}, Faults: []wire.PastFault{{Began: stage, Until: 2 * time.Second}}}
		counter.Hit(0)
		counter.End(funnel.Ending{Class: verdict.Pass, Chronicle: c})
		p.Ran(c, counter.Passages(), record(&orders, takesDirect))
		p.Prepare()
	}
	return orders
}

func TestBlockedSuspicionGetsLongFaults(t *testing.T) {
	if got := blocked(1, false); len(got) != 1 || got[0].Prolonged == nil || got[0].Lasts != time.Minute {
		t.Errorf("got %+v, want the partition of the first stage for a minute", got)
	}
}

func TestDirectTrialsComeFirstAndThenShareTheRest(t *testing.T) {
	const runs = 1000
	orders := blocked(runs, true)
	for i, o := range orders[:freeDirect] {
		if want := time.Minute >> (i % 2); o.Direct != "s" || o.Lasts != want {
			t.Errorf("trial %d is %+v, want a direct one of %v", i, o, want)
		}
	}
	later := orders[freeDirect+freeProlongations:]
	direct := len(slices.DeleteFunc(slices.Clone(later), func(o Order) bool { return o.Direct == "" }))
	if direct < len(later)/3 || direct > 2*len(later)/3 || len(orders) > runs/8 {
		t.Errorf("%d of %d later trials are direct, in %d runs", direct, len(later), runs)
	}
}
