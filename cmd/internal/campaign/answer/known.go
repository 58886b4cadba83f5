package answer

import (
	"slices"

	"github.com/ijongo/ijongo/internal/base/counts"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// KnownRuns names the runs that have passed all stages of a suspicion, and have then met a known failure.
type KnownRuns struct{ Suspicion, Key string }

// evidence has the counts that show whether a known failure belongs to a suspicion.
type evidence struct {
	wire.FailingRuns
	complete, others uint64 // the judged runs that have passed all stages, and those that have not
}

// evidenceOf returns the counts of each known failure that has followed all stages.
func (s *Search) evidenceOf(q *funnel.Question, of *wire.Funnel) (list []evidence) {
	var all []wire.FailingRuns
	counts.Add(&all, &of.Known)
	for _, runs := range of.Failures { // the campaign has compared these with a known scenario
		isReported := func(f Found) bool { return f.Key == runs.Key }
		if !slices.ContainsFunc(s.Found, isReported) {
			counts.Add(&all, &[]wire.FailingRuns{runs})
		}
	}
	complete := runsFrom(of, q.Last) - min(of.Ends.Excused, runsFrom(of, q.Last))
	for _, runs := range all {
		if runs.Runs > 0 && slices.Contains(s.Known, runs.Key) {
			list = append(list, evidence{runs, complete, of.Others})
		}
	}
	return list
}

// knownOf returns the keys of the known failures that need the stages of a suspicion.
func (s *Search) knownOf(q *funnel.Question, of *wire.Funnel) (keys []string) {
	for _, runs := range s.evidenceOf(q, of) {
		needs, wasShrunk := s.Needs[KnownRuns{q.Name, runs.Key}]
		if needs || runs.surelyNeedStages() || !wasShrunk && runs.mayNeedStages() {
			keys = append(keys, runs.Key)
		}
	}
	slices.Sort(keys)
	return keys
}

// A KnownExample is a run that has to be shrunk before its suspicion has an answer.
type KnownExample struct {
	KnownRuns
	Run      *wire.Outcome
	question *funnel.Question
}

// HasAllStages reports whether one of some counted runs has passed the last stage of the example's suspicion.
func (e KnownExample) HasAllStages(runs *wire.Funnels) bool {
	return runsFrom(funnelIndex{}.countsOf(runs, e.question), e.question.Last) > 0
}

// DoubtfulKnown returns the examples of the known failures of which the counts do not show that they need the stages. Most
// runs may have those, and runs with them are longer, so they meet any bug more often.
func (s *Search) DoubtfulKnown() (list []KnownExample) {
	s.funnels = funnelIndex{}
	for i := range s.Questions {
		q := &s.Questions[i]
		if q.Suspicion == nil || q.IsCheck() {
			continue
		}
		for _, runs := range s.evidenceOf(q, s.funnels.countsOf(&s.Counts, q)) {
			if !runs.surelyNeedStages() && runs.Shortest.Run != nil {
				list = append(list, KnownExample{KnownRuns{q.Name, runs.Key}, runs.Shortest.Run, q})
			}
		}
	}
	return list
}

// expected returns how many of the other runs would fail if the stages did not matter.
func (e evidence) expected() float64 {
	return float64(e.Runs) / float64(max(e.complete, 1)) * float64(e.others)
}

func (e evidence) surelyNeedStages() bool {
	const (
		timesAsOften = 10 // a check may also fail, now and then, by another bug
		leastMissing = 3  // if fewer were to be expected among the others, they may lack the failure by chance
	)
	return e.expected() >= leastMissing && e.expected() >= timesAsOften*float64(e.Without)
}

// mayNeedStages reports whether the failure is at least twice as frequent with the stages.
func (e evidence) mayNeedStages() bool { return e.expected() >= 2*float64(e.Without) }
