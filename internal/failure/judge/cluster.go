package judge

import (
	"context"

	"github.com/ijongo/ijongo/internal/failure/lab"
	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A run of a cluster is costly, and a fixed scenario is replayed every day. So its variants get those of its n
// further runs that the recorded rate can spare. With them it takes at most two thirds more runs.

const (
	fewestToShare  = 10 // with a smaller n, a scenario that passes as written gets no variants
	fewestToFollow = 20 // the n of a scenario whose place is gone, at least
)

const (
	atAnotherPlace   = "at a neighboring place"
	atLaterVisit     = "at a later visit"
	withLongerFaults = "with a longer fault"
	ifFromReadiness  = "if its times count from readiness"
)

// seedsAsWritten returns how many of n other seeds show the failure of a cluster, if it is as frequent as before.
func seedsAsWritten(s *scenario.Scenario, n int) int {
	if s.Expect == "" || len(s.Steps) == 0 || n < fewestToShare {
		return n
	}
	enough := lab.Enough(lab.Rate{Hits: s.Fails, Runs: s.Seeds}.Least(), repro.ConfirmRule.Miss)
	return min(max(enough, n/4), n)
}

// tryCluster runs the scenario of a cluster as written, then at what has become of its places, and then at the
// places around those.
func (j Judge) tryCluster(ctx context.Context, s *scenario.Scenario, v *Verdict, n int) error {
	if err := j.trySeeds(ctx, s, v, seedsAsWritten(s, n)); err != nil || v.Result == Fails {
		return err
	}
	mayHaveMoved := s.Expect != "" && len(s.Steps) > 0 && v.Departure == ""
	mayFollow := mayHaveMoved && repro.RecordsFailure(s) // any other scenario may just have a mistake
	f := &follower{Judge: j, scenario: s}
	if mayFollow {
		if err := f.rewrite(ctx, v); err != nil {
			return err
		}
	}
	if isSettled := v.refused || mayHaveMoved && v.Result == Fixed || f.hasReplacements(); !isSettled {
		if err := j.trySeeds(ctx, s, v, n); err != nil || v.Failed() {
			return err
		}
	}
	if mayFollow && v.lacksTrigger() {
		v.Why = withoutLongList(v.Why, v.Missed)
	}
	v.beyondLimits = v.beyondLimits || f.beyondLimits
	switch {
	case v.Result != Fixed && len(f.remarks) > 0:
		return f.tryRewritten(ctx, s, v, max(n, fewestToFollow))
	case n >= fewestToShare && (mayHaveMoved && v.Result == Fixed || mayFollow && !v.refused):
		f.scenario = s
		f.moves = nil
		return f.tryNeighbors(ctx, s, v, max(1+n-v.Tried, n*2/3))
	case mayFollow && v.Result == Fixed && len(v.Doubtful) > 0: // however few the seeds, a later start is no fix
		later := variantsOf(ifFromReadiness, fromReadiness(s, v.Outcome.Played)...)
		return j.tryVariants(ctx, s, withSeeds(later, v, len(later)), v)
	}
	return nil
}

// tryRewritten adds the replacements of s to its verdict, and then their neighbors.
func (f *follower) tryRewritten(ctx context.Context, s *scenario.Scenario, v *Verdict, n int) error {
	if v.refused { // that was no run
		v.Tried = 0
	}
	f.insertWaits()
	runs := max(n*5/3-v.Tried-f.runs, n*2/3)
	most := runs * 3 / 4
	replacements := f.replacements(most)
	replacements = withSeeds(replacements, v, min(len(replacements)*seedsAsWritten(s, n), most))
	if err := f.tryVariants(ctx, s, replacements, v); err != nil || v.Failed() {
		return err
	}
	return f.tryNeighbors(ctx, s, v, runs-len(replacements))
}

func (f *follower) tryNeighbors(ctx context.Context, s *scenario.Scenario, v *Verdict, runs int) error {
	today := *v.Outcome.Played
	today.BeyondLimits = v.beyondLimits
	neighbors, err := f.neighbors(ctx, &today)
	if err != nil {
		return err
	}
	outage := longOutageOf(f.scenario, &today)
	if outage == nil {
		return f.tryVariants(ctx, s, withSeeds(neighbors, v, runs), v)
	}
	if err := f.tryVariants(ctx, s, withSeeds(neighbors, v, runs-1), v); err != nil || v.Failed() {
		return err
	}
	return f.tryOutage(ctx, s, outage, v) // it comes last, because it costs most
}

// withSeeds returns n variants with seeds that a verdict has not had yet. It starts the list again as often as needed.
func withSeeds(variants []Variant, v *Verdict, n int) (all []Variant) {
	for i := range n {
		variant := variants[i%len(variants)]
		variant.Scenario = unrecorded(variant.Scenario, max(v.Tried, 1)-1+i)
		variant.Digest = 0
		all = append(all, variant)
	}
	return all
}
