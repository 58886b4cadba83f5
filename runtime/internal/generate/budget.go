//go:build go1.26

package generate

import "github.com/ijongo/ijongo/runtime/scenario"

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

// tight reports whether the cluster needs short runs. A cheap cluster gets many runs anyway, and one that starts
// quickly gains little by a snapshot.
func (b *budget) tight() bool {
	return b.start.value > costlyStart && b.total() > costlyRun*b.runs
}

func (b *budget) total() float64 { return b.spent[leanRun] + b.spent[heavyRun] + b.spent[shortRun] }

// next returns the size of the run of a plan. Among short runs, a heavy run waits until the others have paid for
// it. It is then no run of the sweep, whose cases need no volume.
func (b *budget) next(p *Plan, mayBeShort bool) size {
	const leanPerHeavy, shortPerHeavy, overheadsPerHeavy = 2, 7, 6
	owed := b.spent[leanRun]/leanPerHeavy + b.spent[shortRun]/shortPerHeavy - b.spent[heavyRun]
	affordsHeavy := owed > overheadsPerHeavy*b.overhead() && p.Prefix == nil && !p.seeksCases()
	switch {
	case mayBeShort && b.tight() && !affordsHeavy:
		return shortRun
	case owed > 0:
		return heavyRun
	}
	return leanRun
}

// allowance returns what the steps of a short run may cost. One ending checks all cases of the sweep that a run
// has tried, so such a run gets more. The faults that are under way then still have to end.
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

// thrift returns a factor for the weight of an operation. Beyond some cost, an operation that costs twice as
// much is called half as often.
func (s size) thrift(o *op) float64 {
	free := [numSizes]float64{leanRun: 4000, shortRun: 250}[s]
	if s == heavyRun || o.cost.value <= free {
		return 1
	}
	return free / o.cost.value
}

// A trunk is the beginning that short runs share: a new cluster until it works. The executor takes a snapshot of a
// beginning that it plays for the second time. The zero value has no beginning.
type trunk struct {
	*scenario.Scenario
	runs int
	cost float64 // of these runs
}

// share returns the trunk in place of a new beginning. If there is no trunk, the beginning becomes it.
func (t *trunk) share(beginning *scenario.Scenario) *scenario.Scenario {
	if t.Scenario == nil {
		t.Scenario = beginning
	}
	return t.Clone()
}

// charge books a run from the trunk. Once its start is a small part of the cost, the trunk gives way to another
// seed and other settings. It does so sooner if it has got no snapshot.
func (t *trunk) charge(o *Outcome, start float64) {
	const startsPerTrunk, runsUntilSnapshot = 32, 2
	t.runs++
	t.cost += o.Cost
	if t.cost > startsPerTrunk*start || t.runs > runsUntilSnapshot && !o.Snapshots {
		*t = trunk{}
	}
}
