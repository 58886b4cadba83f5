//go:build go1.27

package generate

import "github.com/ijongo/ijongo/runtime/tool/scenario"

// A size says how much a run may cost.
type size int

const (
	leanRun  size = iota // has little load and short faults
	heavyRun             // may have much load and long waits, since some bugs need volume
	shortRun             // is a lean run with few steps, which mostly begins at a snapshot
	numSizes
)

// A budget divides the cost of a search among the sizes of runs. All costs are in scheduling steps.
type budget struct {
	spent [numSizes]float64
	runs  float64

	// The usual costs of the parts of a run. Its ending is the recovery, and the views if it has any.
	start, recovery, ending mean
}

// FixedCost is what a run costs outside the simulator, in scheduling steps.
const FixedCost = 500

// overhead returns the cost of a run that has no steps.
func (b *budget) overhead() float64 { return b.start.value + b.recovery.value + FixedCost }

const (
	costlyStart = 5_000  // about 120 ms of CPU time
	costlyRun   = 20_000 // about 500 ms
)

// needsShortRuns reports whether both the start and the average run are costly. A cheap cluster gets many runs anyway,
// and a cluster that starts quickly gains little by a snapshot.
func (b *budget) needsShortRuns() bool {
	return b.start.value > costlyStart && b.total() > costlyRun*b.runs
}

func (b *budget) total() float64 { return b.spent[leanRun] + b.spent[heavyRun] + b.spent[shortRun] }

// next returns the size of a plan's run. Lean and short runs save up a fraction of their cost, which heavy runs spend.
// In place of a short run, a heavy run needs larger savings, and a fresh plan that is not for the sweep.
func (b *budget) next(p *Plan, mayBeShort bool) size {
	const leanPerHeavy, shortPerHeavy, overheadsPerHeavy = 2, 7, 6
	savings := b.spent[leanRun]/leanPerHeavy + b.spent[shortRun]/shortPerHeavy - b.spent[heavyRun]
	affordsHeavy := savings > overheadsPerHeavy*b.overhead() && p.Prefix == nil && !p.seeksCases()
	switch {
	case mayBeShort && b.needsShortRuns() && !affordsHeavy:
		return shortRun
	case savings > 0:
		return heavyRun
	}
	return leanRun
}

// allowance returns what the steps of a short run may cost, relative to its ending. A run of the sweep gets more,
// because it can try many cases and check them all with one ending.
func (b *budget) allowance(p *Plan) float64 {
	ending := max(b.ending.value, costlyStart)
	if p.seeksCases() {
		return 1.5 * ending
	}
	return ending / 2
}

func (b *budget) charge(s size, cost float64) {
	b.spent[s] += cost
	b.runs++
}

// thrift returns a factor for the weight of an operation. Above a threshold, an operation that costs twice as much is
// called half as often.
func (s size) thrift(o *op) float64 {
	threshold := [numSizes]float64{leanRun: 4000, shortRun: 250}[s]
	if s == heavyRun || o.cost.value <= threshold {
		return 1
	}
	return threshold / o.cost.value
}

// A trunk is the prefix that short runs share: the start of a cluster, until it works. The executor takes a snapshot
// when it plays a prefix for the second time, so later runs skip the start. The zero value has no prefix yet.
type trunk struct {
	*scenario.Scenario
	runs int
	cost float64 // of these runs
}

// share returns a copy of the trunk's scenario. An empty trunk first adopts the given beginning.
func (t *trunk) share(beginning *scenario.Scenario) *scenario.Scenario {
	if t.Scenario == nil {
		t.Scenario = beginning
	}
	return t.Clone()
}

// charge counts a run from the trunk. It drops the trunk, to vary the seed and the settings, once its runs have cost
// many times as much as a start, or if the executor has taken no snapshot of it.
func (t *trunk) charge(o *Outcome, start float64) {
	const startsPerTrunk, runsUntilSnapshot = 32, 2
	t.runs++
	t.cost += o.Cost
	if t.cost > startsPerTrunk*start || t.runs > runsUntilSnapshot && !o.Snapshots {
		*t = trunk{}
	}
}
