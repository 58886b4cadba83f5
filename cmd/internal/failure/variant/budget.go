package variant

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
)

// The scenario of a cluster has a budget of n runs after the run with its own seed. These runs are costly, so the
// scenario as written gets only as many seeds as its recorded rate of failure requires. Its variants get the rest of
// the budget, and may exceed the budget by two thirds. There are two kinds of variant. A rewritten scenario has
// replacements for the triggers that no longer come (follow.go). A neighbor has a small change, such as a longer wait
// (neighbors.go).

const (
	fewestToShare  = 10 // with a smaller budget, a scenario that passes as written gets no neighbors
	fewestToFollow = 20 // the smallest budget for a scenario that had to be rewritten
)

// These are values of [rules.Variant.How].
const (
	labelOtherPlace    = "at a neighboring place"
	labelLaterVisit    = "at a later visit"
	labelLongerFault   = "with a longer fault"
	labelFromReadiness = "if its times count from readiness"
)

// hasVariants reports whether s has steps to vary, and an expected failure to look for.
func hasVariants(s *scenario.Scenario) bool { return s.Expect != "" && len(s.Steps) > 0 }

// lacksTrigger reports whether a scenario no longer applies because a trigger has not come.
func lacksTrigger(v *rules.Verdict) bool { return v.Result == rules.Inapplicable && v.Missed != nil }

// extraRuns returns by how many runs the variants may exceed a budget of n runs.
func extraRuns(n int) int { return n * 2 / 3 }

// seedsAsWritten returns how many of n runs go to the unchanged scenario. That is enough runs to show a failure that
// is as frequent as recorded, and at least a quarter of n.
func seedsAsWritten(s *scenario.Scenario, n int) int {
	if !hasVariants(s) || n < fewestToShare {
		return n
	}
	enough := rules.Enough(rules.Least(s.Fails, s.Seeds), rules.ConfirmMiss)
	return min(max(enough, n/4), n)
}

// Judge returns the verdict on the scenario of a cluster, with a budget of n runs.
func Judge(ctx context.Context, h repro.Harness, s *scenario.Scenario, n int) (*rules.Verdict, error) {
	v := rules.NewVerdict(s)
	f := &follower{Harness: h, scenario: s}
	err := f.try(ctx, s, v, n)
	if !v.Failed() && v.Departure != "" {
		v.Result = rules.Unrepeated
		v.Pos = s.PosOf("digest", "")
	}
	return v, err
}

// try adds the runs of a scenario to v. It runs the scenario as written, then rewritten if a trigger
// no longer comes, and then its neighbors.
func (f *follower) try(ctx context.Context, s *scenario.Scenario, v *rules.Verdict, n int) error {
	err := v.TrySeeds(f.Player(ctx), s, seedsAsWritten(s, n))
	v.Departure = repro.Departure(s, v.First)
	if err != nil || v.Result == rules.Fails {
		return err
	}
	// An edit of the code may have moved the expected failure. But only a scenario that is known to have failed is
	// rewritten: in any other scenario, a trigger that does not come may be a typo.
	mayHaveMoved := hasVariants(s) && v.Departure == ""
	mayRewrite := mayHaveMoved && repro.RecordsFailure(s)
	if mayRewrite {
		if err := f.rewrite(ctx, v); err != nil {
			return err
		}
	}

	// The remaining seeds are tried as written, unless the harness refuses the scenario or variants need the runs.
	variantsNeedRuns := (mayHaveMoved && v.Result == rules.Fixed) || f.hasReplacements()
	if !v.Refused && !variantsNeedRuns {
		if err := v.TrySeeds(f.Player(ctx), s, n); err != nil || v.Failed() {
			return err
		}
	}
	if mayRewrite && lacksTrigger(v) {
		v.Why = withoutLongList(v.Why, v.Missed)
	}
	v.BeyondLimits = v.BeyondLimits || f.beyondLimits

	passes := v.Result == rules.Fixed
	isRewritten := len(f.remarks) > 0
	needsNeighbors := (mayHaveMoved && passes) || (mayRewrite && !v.Refused)
	switch {
	case isRewritten && !passes:
		return f.tryRewritten(ctx, s, v, max(n, fewestToFollow))
	case needsNeighbors && n >= fewestToShare:
		f.scenario = s // discard any rewriting
		f.moves = nil
		unspent := 1 + n - v.Tried // v.Tried includes the run with the scenario's own seed
		return f.tryNeighbors(ctx, s, v, max(unspent, extraRuns(n)))
	case mayRewrite && passes && len(v.Doubtful) > 0:
		// Even a small budget must rule out that the scenario passes only because the servers now start later.
		later := variantsOf(labelFromReadiness, fromReadiness(s, v.Outcome.Played)...)
		return f.tryVariants(ctx, s, withSeeds(later, v, len(later)), v)
	}
	return nil
}

// tryRewritten adds the runs of the rewritten forms of s to v, and then the runs of their neighbors.
func (f *follower) tryRewritten(ctx context.Context, s *scenario.Scenario, v *rules.Verdict, n int) error {
	if v.Refused { // the harness has not run the scenario, so nothing is spent
		v.Tried = 0
	}
	f.insertWaits()
	spent := v.Tried + f.runs
	runs := extraRuns(n) + max(n-spent, 0)
	mostReplacements := runs * 3 / 4 // the neighbors get the rest
	replacements := f.replacements(mostReplacements)
	wanted := len(replacements) * seedsAsWritten(s, n)
	replacements = withSeeds(replacements, v, min(wanted, mostReplacements))
	if err := f.tryVariants(ctx, s, replacements, v); err != nil || v.Failed() {
		return err
	}
	return f.tryNeighbors(ctx, s, v, runs-len(replacements))
}

// tryNeighbors spends the given number of runs on the neighbors of f.scenario, and adds them to the verdict on s.
func (f *follower) tryNeighbors(ctx context.Context, s *scenario.Scenario, v *rules.Verdict, runs int) error {
	played := *v.Outcome.Played
	played.BeyondLimits = v.BeyondLimits
	neighbors, err := f.neighbors(ctx, &played)
	if err != nil {
		return err
	}
	outage := longOutageOf(f.scenario, &played)
	if outage == nil {
		return f.tryVariants(ctx, s, withSeeds(neighbors, v, runs), v)
	}
	if err := f.tryVariants(ctx, s, withSeeds(neighbors, v, runs-1), v); err != nil || v.Failed() {
		return err
	}
	return f.tryOutage(ctx, s, outage, v) // it comes last, because it costs most
}

// withSeeds returns n variants, each with a seed that v has not tried yet. It repeats the list as often as needed.
func withSeeds(variants []Variant, v *rules.Verdict, n int) (all []Variant) {
	usedSeeds := max(v.Tried, 1) - 1 // the first run has had the scenario's own seed
	for i := range n {
		variant := variants[i%len(variants)]
		variant.Scenario = unrecorded(variant.Scenario, usedSeeds+i)
		variant.Digest = 0
		all = append(all, variant)
	}
	return all
}
