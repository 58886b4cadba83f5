package answer

import (
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Answer says what has become of a suspicion, of a changed block, or of the other annotations of a goal.
type Answer struct {
	verdict.Goal
	Tag       string // the goal, as -goal names it
	Answer    verdict.Answer
	Asked     bool   // it is part of the verdict
	Suspicion bool   `json:",omitempty"`
	Runs      uint64 // that were counted
	Ends      wire.Ends

	Block *Block `json:",omitempty"`

	Known    []string  `json:",omitempty"` // the keys of the known failures that need a suspicion
	Failures []Failure `json:",omitempty"` // all of the search
	Stages   []Stage   `json:",omitempty"` // of a suspicion
	Missed   []Stage   `json:",omitempty"` // otherwise, the annotations that no run has reached

	// Only the last report of a search has these:
	Nearest  *Run    `json:",omitempty"`
	Furthest uint64  `json:",omitempty"` // the runs that have got as far as that
	Shared   []Trait `json:",omitempty"` // by those, and hardly by chance
}

// A Stage says how many runs have passed a stage or an annotation, and why none has.
type Stage struct {
	cover.Stage
	Pos  string `json:",omitempty"` // of its annotation
	Runs uint64

	// Of the first stage that no run has passed:
	Why    string  `json:",omitempty"` // all that is known
	Cause  string  `json:",omitempty"` // the point of that
	Remedy string  `json:",omitempty"`
	Branch *Branch `json:",omitempty"` // if its line never ran
}

// A Failure says how far the runs with one of the search's failures had got.
type Failure struct {
	Name, Key string
	File      string // its scenario or input, relative to the campaign directory
	Reached   bool   // it needs all stages, and so breaks the goal
	Stages    int    // that the furthest has passed; if it is Needless, those that the input in File passes
	Unknown   bool   `json:",omitempty"` // its run could not say how far it has got
	Needless  bool   `json:",omitempty"` // a run with all stages has had it, but the input in File fails without them
}

// A Run is an example that the campaign directory has.
type Run struct {
	File   string // relative to that directory
	Stages int    // that it passes
	Passes bool   // its checks
}

// A Search is what the answers are made of.
type Search struct {
	Description *wire.Description
	Questions   []funnel.Question
	Counts      wire.Funnels
	Found       []Found
	Known       []string // the keys of the failures that the user has accepted, and that runs have had

	// Item returns the item at an index, with the hits of this search.
	Item func(index int) *cover.Item

	// These are set when the search has ended:
	Code    *Code
	Nearest map[string]*Run // by the name of a question
	Account *wire.Account   // nil if afl-fuzz has searched

	// Needs says whether the shrunk example of some runs still passes all stages. It lacks those that were not shrunk.
	Needs map[KnownRuns]bool

	funnels funnelIndex
}

// Found is a failure of a search.
type Found struct {
	Name, File string
	Key        string
	EndsWorker bool // its run is not counted like others

	// Again has the counts of one more run of its input, or is nil.
	Again *wire.Funnels
}

// Answers returns one for each question.
func (s *Search) Answers() (all []Answer) {
	s.funnels = funnelIndex{}
	for i := range s.Questions {
		all = append(all, s.answer(&s.Questions[i]))
	}
	return all
}

func (s *Search) answer(q *funnel.Question) Answer {
	counts := s.funnels.countsOf(&s.Counts, q)
	a := Answer{
		Name: q.Name, Reached: runsFrom(counts, q.Reach), Passed: counts.Ends.Passed,
		Tag: q.Goal, Asked: q.Asked, Suspicion: q.Suspicion != nil, Never: q.IsCheck(), Runs: s.Counts.Runs, Ends: counts.Ends,
		Nearest: s.Nearest[q.Name],
	}
	for _, found := range s.Found {
		f := s.failure(q, counts, found)
		a.Failures, a.Broken = append(a.Failures, f), a.Broken || f.Reached
	}
	if len(s.Found) == 0 { // the campaign has set those runs aside
		a.Ends.Known, a.Ends.Failed = a.Ends.Known+a.Ends.Failed, 0
	}
	if !q.IsBlock() { // most runs pass some blocks, whatever they fail by
		a.Ways, a.Bounds, a.HasFailure = uint64(len(counts.Ways)), sortBounds(counts.Bounds), len(s.Found) > 0
	}
	switch {
	case q.IsBlock():
		s.addBlock(&a, q, counts)
	case a.Suspicion:
		a.AtLeast, a.Stages, a.Known = uint64(q.Suspicion.AtLeast), s.stages(q, counts), s.knownOf(q, counts)
		hasFailedAsCheck := a.Never && a.Passed > 0 && runsFrom(counts, q.Last) > 0
		a.BrokenAsKnown = !a.Broken && (len(a.Known) > 0 || hasFailedAsCheck)
	default:
		a.Missed = s.missed(q, a.Reached > 0)
	}
	if s.Code != nil && len(counts.Levels) > 0 && !q.IsBlock() {
		furthest := slices.MaxFunc(counts.Levels, ordered.By(func(x wire.Level) int { return x.Depth }))
		if furthest.Depth > 0 {
			a.Furthest, a.Shared = furthest.Runs, sharedTraits(&s.Counts, furthest)
		}
	}
	a.Answer = a.Goal.Answer()
	return a
}

// A funnelIndex has the funnels of some counts by their names, since a search may have thousands of questions.
type funnelIndex map[*wire.Funnels]map[string]*wire.Funnel

// countsOf returns the counts for a question, which are zero before the first run.
func (x funnelIndex) countsOf(all *wire.Funnels, q *funnel.Question) *wire.Funnel {
	if x[all] == nil {
		x[all] = all.ByName()
	}
	if counts := x[all][q.Name]; counts != nil {
		return counts
	}
	return new(wire.Funnel)
}

// runsFrom returns the number of runs that have got to a depth, or further.
func runsFrom(counts *wire.Funnel, depth funnel.Depth) (runs uint64) {
	for _, level := range counts.Levels {
		if funnel.Depth(level.Depth) >= depth {
			runs += level.Runs
		}
	}
	return runs
}

// failure says how far the runs with a failure had got: those of the search, and that of its stored input.
func (s *Search) failure(q *funnel.Question, counts *wire.Funnel, found Found) Failure {
	f := Failure{Name: found.Name, Key: found.Key, File: found.File}
	runs := ordered.Filter(counts.Failures, func(r wire.FailingRuns) bool { return r.Key == found.Key })
	var again []wire.FailingRuns
	if found.Again != nil {
		again = s.funnels.countsOf(found.Again, q).Failures
	}
	for _, r := range slices.Concat(runs, again) {
		f.Reached, f.Stages = f.Reached || r.Runs > 0, max(f.Stages, r.Stages)
	}
	// A process that dies leaves only bins behind, and that of a cluster gets them at the end of a run.
	isLost := found.EndsWorker && (len(q.Visits) > 0 || !engines.Of(s.Description).RunsInWorker())
	f.Unknown = !f.Reached && (isLost || len(runs)+len(again) == 0)
	if f.Reached && !isLost && len(again) > 0 && again[0].Runs == 0 {
		f.Needless, f.Reached, f.Stages = true, false, again[0].Stages
	}
	return f
}

// Goals returns the counts of the answers that were asked for.
func Goals(all []Answer) (goals verdict.Goals) {
	for _, a := range all {
		if a.Asked {
			goals = append(goals, a.Goal)
		}
	}
	return goals
}

// IsOpen reports whether the answer keeps a search without a failure from passing.
func (a *Answer) IsOpen() bool { return a.Asked && a.Goal.IsOpen() }

// Blocked returns the first stage that no run has passed, or the first annotation that none has reached. It may be nil.
func (a *Answer) Blocked() *Stage {
	all := slices.Concat(a.Stages, a.Missed)
	if i := slices.IndexFunc(all, func(s Stage) bool { return s.Runs == 0 }); i >= 0 {
		return &all[i]
	}
	return nil
}

// Brief returns the answers with only the numbers of their stages and without blocks, for a report that is soon outdated.
func Brief(all []Answer) []Answer {
	all = Others(all)
	for i := range all {
		a := &all[i]
		a.Stages = slices.Clone(a.Stages)
		for k, s := range a.Stages {
			a.Stages[k] = Stage{Text: s.Text, Runs: s.Runs, Why: s.Why, Cause: s.Cause}
		}
	}
	return all
}
