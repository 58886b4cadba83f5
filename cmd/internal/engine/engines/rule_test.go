package engines

import (
	"math"
	"testing"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// binomial returns the probability that exactly k of n runs fail, if each does with p.
func binomial(k, n int, p float64) float64 {
	choices := 1.0
	for i := range k {
		choices *= float64(n-i) / float64(i+1)
	}
	return choices * math.Pow(p, float64(k)) * math.Pow(1-p, float64(n-k))
}

func TestEnough(t *testing.T) {
	for _, c := range []struct {
		p, miss float64
		want    int
	}{
		{1, 0.05, 1}, {0.5, 0.05, 5}, {0.05, 0.05, 59},
		{0.5, 0.01, 7}, {0.1, 0.01, 44}, {0.1, 0.001, 66}, {0.001, 0.001, 6905},
	} {
		n := rules.Enough(c.p, c.miss)
		if n != c.want || binomial(0, n, c.p) >= c.miss || binomial(0, n-1, c.p) < c.miss {
			t.Errorf("Enough(%v, %v) = %d, want %d", c.p, c.miss, n, c.want)
		}
	}
}

var (
	ofBytes   = &wire.Description{Record: 1, Most: 40} // a longest schedule makes no cluster
	ofCluster = &wire.Description{Record: 1, Scenarios: true}
	ofNodes   = &wire.Description{Record: 1, OfNodes: true}
)

func TestRuns(t *testing.T) {
	for _, c := range []struct {
		before                  lab.Rate
		d                       *wire.Description
		replay, confirm, bisect int
	}{
		{lab.Rate{}, ofCluster, 20, 20, 100},
		{lab.Rate{Hits: 20, Runs: 20}, ofCluster, 20, 20, 100},
		{lab.Rate{Hits: 5, Runs: 20}, ofCluster, 34, 51, 100},
		{lab.Rate{Hits: 2, Runs: 20}, ofCluster, 100, 202, 100},
		{lab.Rate{Hits: 0, Runs: 20}, ofCluster, 100, 1000, 100},
		{lab.Rate{}, ofNodes, 200, 200, 100},
		{lab.Rate{Hits: 100, Runs: 100}, ofNodes, 200, 200, 100},
		{lab.Rate{Hits: 0, Runs: 100}, ofNodes, 2000, 20000, 2000},
		{lab.Rate{}, ofBytes, 200, 200, 100},
		{lab.Rate{Hits: 0, Runs: 200}, ofBytes, 200, 200, 100},
		{lab.Rate{Hits: 100, Runs: 200}, ofBytes, 200, 200, 100},
		{lab.Rate{Hits: 2, Runs: 200}, ofBytes, 1388, 2081, 1388},
	} {
		got := [...]int{ReplayRule.Runs(c.before, c.d), ConfirmRule.Runs(c.before, c.d), BisectRule.Runs(c.before, c.d)}
		if want := [...]int{c.replay, c.confirm, c.bisect}; got != want {
			t.Errorf("after %v, cluster %v: %v runs, want %v", c.before, c.d.IsCluster(), got, want)
		}
	}
}

// TestMissRate sums, over all rates that 200 runs can record of a failure, the probability that the
// runs which the rule then asks for all pass.
func TestMissRate(t *testing.T) {
	const recorded = 200
	for _, miss := range []float64{ReplayRule.Miss, ConfirmRule.Miss} {
		for _, p := range []float64{0.01, 0.02, 0.05, 0.1, 0.3, 0.9} {
			missed := 0.0
			for hits := 1; hits <= recorded; hits++ { // without one, confirm refuses
				n := Rule{Miss: miss, Least: 1}.Runs(lab.Rate{Hits: hits, Runs: recorded}, ofBytes)
				missed += binomial(hits, recorded, p) * binomial(0, n, p)
			}
			if missed > miss {
				t.Errorf("a failure with the probability %v is missed with %v, want at most %v", p, missed, miss)
			}
		}
	}
}
