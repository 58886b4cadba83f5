//go:build go1.27

package clusters

import (
	"github.com/ijongo/ijongo/runtime/tool/neighbor"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The scenario of a cluster has a budget of n runs after the run with its own seed. These runs are costly, so the
// scenario as written gets only as many seeds as its recorded rate of failure requires. Its variants get the rest of
// the budget, and may exceed the budget by two thirds. There are two kinds of variant. A rewritten scenario has
// replacements for the triggers that no longer come (follow.go). A neighbor has a small change, such as a longer wait
// (changes.go).

const (
	fewestToShare  = 10 // with a smaller budget, a scenario that passes as written gets no neighbors
	fewestToFollow = 20 // the smallest budget for a scenario that had to be rewritten
)

// A Variant is a changed scenario.
type Variant = rules.Variant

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

// A Search judges the scenario of a cluster by its runs with other seeds, and by those of its variants.
type Search struct {
	Scenario *scenario.Scenario
	Runs     int // the budget
	Build
}

// A Build is the harness of a cluster, with what only the ijongo command knows of its code.
type Build interface {
	// Request makes one run.
	Request(wire.Request) (wire.Outcome, error)

	// ReadOutline reads the outline of the source, and reports whether there is one. It precedes any Survey.
	ReadOutline() (found bool, err error)

	// Survey looks at the code around the trigger of a step, given a census of s.
	Survey(s *scenario.Scenario, step int, census wire.Outcome) Survey

	// Around returns up to n triggers next to the place at which a step was due in a census, the nearest first.
	Around(s *scenario.Scenario, step int, census wire.Outcome, n int) []*scenario.Trigger

	// Departure says why a run of s is not the recorded one although nothing has changed, or returns "".
	Departure(s *scenario.Scenario, o wire.Outcome) string
}

// A Survey knows the code around one trigger.
type Survey interface {
	Follow() Fate                   // says what has become of the trigger
	Unlocks() []*scenario.Trigger   // returns the statements there that release a lock
	LaterWork() []*scenario.Trigger // returns the statements there that first run well after the step was due
}

// Judge returns the verdict on the scenario.
func (config Search) Judge(play rules.Player) (*rules.Verdict, error) {
	s := config.Scenario
	v := rules.NewVerdict(s)
	f := &follower{Build: config.Build, play: play, scenario: s}
	err := f.try(s, v, config.Runs)
	if !v.Failed() && v.Departure != "" {
		v.Result = rules.Unrepeated
		v.Pos = s.PosOf("digest", "")
	}
	return v, err
}

// try adds the runs of a scenario to v. It runs the scenario as written, then rewritten if a trigger
// no longer comes, and then its neighbors.
func (f *follower) try(s *scenario.Scenario, v *rules.Verdict, n int) error {
	err := v.TrySeeds(f.play, s, seedsAsWritten(s, n))
	v.Departure = f.Departure(s, v.First)
	if err != nil || v.Result == rules.Fails {
		return err
	}
	// An edit of the code may have moved the expected failure. But only a scenario that is known to have failed is
	// rewritten: in any other scenario, a trigger that does not come may be a typo.
	mayHaveMoved := hasVariants(s) && v.Departure == ""
	mayRewrite := mayHaveMoved && rules.RecordsFailure(s)
	if mayRewrite {
		if err := f.rewrite(v); err != nil {
			return err
		}
	}

	// The remaining seeds are tried as written, unless the harness refuses the scenario or variants need the runs.
	variantsNeedRuns := (mayHaveMoved && v.Result == rules.Fixed) || f.hasReplacements()
	if !v.Refused && !variantsNeedRuns {
		if err := v.TrySeeds(f.play, s, n); err != nil || v.Failed() {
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
		return f.tryRewritten(s, v, max(n, fewestToFollow))
	case needsNeighbors && n >= fewestToShare:
		f.scenario = s // discard any rewriting
		f.moves = nil
		unspent := 1 + n - v.Tried // v.Tried includes the run with the scenario's own seed
		return f.tryNeighbors(s, v, max(unspent, extraRuns(n)))
	case mayRewrite && passes && len(v.Doubtful) > 0:
		// Even a small budget must rule out that the scenario passes only because the servers now start later.
		later := variantsOf(labelFromReadiness, fromReadiness(s, v.Outcome.Played)...)
		return f.tryVariants(s, withSeeds(later, v, len(later)), v)
	}
	return nil
}

// tryRewritten adds the runs of the rewritten forms of s to v, and then the runs of their neighbors.
func (f *follower) tryRewritten(s *scenario.Scenario, v *rules.Verdict, n int) error {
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
	if err := f.tryVariants(s, replacements, v); err != nil || v.Failed() {
		return err
	}
	return f.tryNeighbors(s, v, runs-len(replacements))
}

// tryNeighbors spends the given number of runs on the neighbors of f.scenario, and adds them to the verdict on s.
func (f *follower) tryNeighbors(s *scenario.Scenario, v *rules.Verdict, runs int) error {
	played := *v.Outcome.Played
	played.BeyondLimits = v.BeyondLimits
	neighbors, err := f.neighbors(&played)
	if err != nil {
		return err
	}
	outage := longOutageOf(f.scenario, &played)
	if outage == nil {
		return f.tryVariants(s, withSeeds(neighbors, v, runs), v)
	}
	if err := f.tryVariants(s, withSeeds(neighbors, v, runs-1), v); err != nil || v.Failed() {
		return err
	}
	return f.tryOutage(s, outage, v) // it comes last, because it costs most
}

// withSeeds returns n variants, each with a seed that v has not tried yet. It repeats the list as often as needed.
func withSeeds(variants []Variant, v *rules.Verdict, n int) (all []Variant) {
	usedSeeds := max(v.Tried, 1) - 1 // the first run has had the scenario's own seed
	for i := range n {
		variant := variants[i%len(variants)]
		variant.Scenario = rules.OtherSeed(variant.Scenario, rules.FirstSeed, usedSeeds+i)
		variant.ForgetRuns()
		variant.Digest = 0
		all = append(all, variant)
	}
	return all
}

// tryVariants runs each variant of s once, and adds the runs to v. It ignores failures other than the expected one,
// because they say nothing about the bug that s tests.
func (f *follower) tryVariants(s *scenario.Scenario, variants []Variant, v *rules.Verdict) error {
	return neighbor.Play(f.play, variants, func(variant Variant, o wire.Outcome) bool {
		v.Count(o)
		switch {
		case rules.FailsCheck(s, o) && !isTooHarsh(v, o):
			v.FailIn(variant, o)
			return false
		case !rules.TookAllSteps(s, o):
		case v.Result == rules.Fixed:
			v.Effective++
		case variant.Replaces != "":
			v.Effective++
			v.Outcome = o
			v.Seed = variant.Seed
			v.PassInstead(variant.Replaces)
		}
		return true
	})
}

// isTooHarsh reports whether the faults of a run are worse than both the scenario and the harness allow.
func isTooHarsh(v *rules.Verdict, o wire.Outcome) bool {
	return o.Played != nil && o.Played.BeyondLimits && !v.BeyondLimits
}
