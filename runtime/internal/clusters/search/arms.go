//go:build go1.27

package search

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An arm is a source of plans with its name, and with its part of a search.
type arm struct {
	name    string
	weights weights
	needs   condition
	source

	owed, cost  float64
	runs, finds uint64
}

// weights has an arm's share of the cost for each [generate.Workload]: a cluster without requests, with only the
// requests of its clients, with a few operations that the search can call, and with many.
type weights [generate.AllRequests + 1]float64

// newArms returns all arms. Each must improve a benchmark, which "-x without=NAME"
// measures (bench/README.md).
func newArms() []*arm {
	revisits := rareFeatures{(*feature.Table).PickOpen, hasTrigger, revisit}
	return []*arm{
		{name: "random", weights: weights{30, 30, 24, 6}, source: freshRuns(random)},
		{name: "scatter", weights: weights{24, 22, 18, 10}, needs: steers, source: freshRuns(scatter)},
		{name: "changes", weights: weights{0, 2, 10, 40}, needs: steers | sweeps, source: casesOf(freshRuns(changes), generate.Changes)},
		{name: "calls", weights: weights{0, 4, 14, 18}, needs: steers, source: freshRuns(requests)},
		{name: "gaps", weights: weights{5, 5, 6, 10}, needs: steers | sweeps | delays, source: casesOf(freshRuns(gaps), generate.Rivals)},
		{name: "sites", weights: weights{8, 8, 6, 2}, needs: steers | sweeps | delays, source: freshRuns(sites)},
		{name: "outage", weights: weights{8, 8, 6, 4}, needs: hasOutages, source: freshRuns(outage)},
		{name: Near, weights: weights{5, 5, 5, 5}, needs: steers | hasEditor, source: nearScenarios{}},
		{name: "revisit", weights: weights{12, 12, 8, 4}, needs: steers | sweeps, source: casesOf(revisits, generate.Places, generate.Rivals)},
		{name: "inject", weights: weights{30, 28, 22, 20}, needs: steers, source: rareFeatures{(*feature.Table).Pick, hasTrigger, inject}},
		{name: "continue", weights: weights{2, 3, 5, 5}, needs: steers, source: rareFeatures{(*feature.Table).Pick, anyFeature, goOn}},
		{name: "stages", weights: weights{45, 45, 45, 45}, needs: steers | hasSuspicions, source: stages{}},
		{name: "episodes", weights: weights{60, 60, 60, 60}, needs: steers | hasGoals, source: new(goalEpisodes)},
	}
}

// A condition is a set of facts that hold for a whole search.
type condition uint

const (
	steers        condition = 1 << iota // steps may wait for states, and runs may use what earlier runs have reached
	sweeps                              // the user has not said where to look
	delays                              // goroutines may be delayed at sites
	hasOutages                          // the harness allows outages
	hasEditor                           // the user may have scenarios
	hasGoals                            // some states belong to a goal
	hasSuspicions                       // some states are stages
)

// uses reports whether an arm has a part in the search.
func (b *board) uses(m *arm) bool {
	if b.OnlyEdits {
		return m.name == Near
	}
	facts := map[condition]bool{
		steers:        b.Mode != wire.SteerOff,
		sweeps:        !b.Goal,
		delays:        len(b.Features.Sites) > 0,
		hasOutages:    b.Spec.LongestOutage > 0,
		hasEditor:     b.Editor != nil,
		hasGoals:      len(b.table.Goals()) > 0,
		hasSuspicions: b.table.HasSuspicions(),
	}
	for fact, holds := range facts {
		if m.needs&fact != 0 && !holds {
			return false
		}
	}
	return !slices.Contains(b.Without, m.name)
}

// RulesIn returns the rules among the names that a search leaves out. The other names have to be of arms.
func RulesIn(names []string) (rules generate.Rule, err error) {
	var arms []string
	for _, m := range newArms() {
		arms = append(arms, m.name)
	}
	for _, name := range names {
		if i := slices.Index(generate.RuleNames, name); i >= 0 {
			rules |= 1 << i
		} else if !slices.Contains(arms, name) {
			return 0, fmt.Errorf("-x without: no arm %q (write some of %s; or of the rules %s)", name, strings.Join(arms, ", "), strings.Join(generate.RuleNames, ", "))
		}
	}
	return rules, nil
}
