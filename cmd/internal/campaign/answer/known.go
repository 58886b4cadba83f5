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
	const timesAsOften = 10 // a check may also fail, now and then, by another bug
	switch {
	case failing.Runs == 0, others == 0: // stages that every run passes explain nothing
		return false
	case failing.Without == 0:
		return true
	}
	return float64(failing.Runs)/float64(max(complete, 1)) >= timesAsOften*float64(failing.Without)/float64(others)
}
