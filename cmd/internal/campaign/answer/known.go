package answer

import (
	"slices"

	"github.com/ijongo/ijongo/internal/base/counts"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// knownOf returns the keys of the known failures that belong to a suspicion. Such runs are not shrunk, so the counts have
// to show whether a failure does without the stages.
func (s *Search) knownOf(q *funnel.Question, of *wire.Funnel) (keys []string) {
	var all []wire.FailingRuns
	counts.Add(&all, &of.Known)
	for _, runs := range of.Failures { // the campaign has compared these with a known scenario
		isReported := func(f Found) bool { return slices.Contains(f.Keys, runs.Key) }
		if !slices.ContainsFunc(s.Found, isReported) {
			counts.Add(&all, &[]wire.FailingRuns{runs})
		}
	}
	complete := runsFrom(of, q.Last) - min(of.Ends.Excused, runsFrom(of, q.Last))
	for _, runs := range all {
		if slices.Contains(s.Known, runs.Key) && needsStages(runs, complete, of.Others) {
			keys = append(keys, runs.Key)
		}
	}
	slices.Sort(keys)
	return keys
}

// needsStages reports whether a failure comes with the stages of a suspicion. So many judged runs have passed them all,
// and so many others have not.
func needsStages(failing wire.FailingRuns, complete, others uint64) bool {
	const (
		timesAsOften = 10 // a check may also fail, now and then, by another bug
		leastMissing = 3  // if fewer were to be expected among the others, they may lack the failure by chance
	)
	expected := float64(failing.Runs) / float64(max(complete, 1)) * float64(others) // if the stages did not matter
	return expected >= leastMissing && expected >= timesAsOften*float64(failing.Without)
}
