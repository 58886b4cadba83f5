package fuzzing

import (
	"context"
	"path/filepath"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign"
	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/campaign/progress"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
)

// defaultTurn is how long each of several fuzz functions runs at a time if
// the search has no limit.
const defaultTurn = 30 * time.Second

// A Tally is one of several fuzz functions, and what its searches have found.
// It is an element of the JSON summary.
type Tally struct {
	Package, Target string
	Runs            uint64
	Elapsed         time.Duration
	Undecided       uint64   `json:",omitempty"` // the number of undecided runs
	Failures        []string `json:",omitempty"` // the keys of the failures
	Error           string   `json:",omitempty"` // why the search could not run or go on
	Skipped         string   `json:",omitempty"` // why the search of a change has given it no time, or no more

	Verdict   verdict.Verdict `json:",omitempty"` // on all its searches; empty if there was none
	Doubts    []string        `json:",omitempty"` // the doubts of the last search that was inconclusive
	Unchecked bool            `json:",omitempty"` // its cluster has no clients and no checks

	function    target.Function
	evaluations progress.Evaluations
	goals       verdict.Goals   // of all its searches
	answers     []answer.Answer // of the last
}

// Failed reports whether a search has found a failure.
func (t *Tally) Failed() bool { return len(t.Failures) > 0 }

func (t *Tally) add(r *campaign.Result) {
	t.Runs += r.Runs
	t.Undecided += r.Undecided()
	t.Elapsed += r.Elapsed
	if r.Runs > 0 || !r.Interrupted { // a turn that has hardly begun takes nothing from the earlier ones
		t.Verdict = t.Verdict.And(verdict.Verdict(r.Verdict))
	}
	t.Unchecked = r.Unchecked
	t.evaluations.Add(r.Evaluations)
	t.answers = answer.Others(r.Answers) // a Review has the blocks
	t.goals = t.goals.Plus(answer.Goals(t.answers))
	if len(r.Doubts) > 0 {
		t.Doubts = r.Doubts
	}
	for _, found := range r.Found {
		t.Failures = ordered.Add(t.Failures, found.Key)
	}
}

// A Turn runs the search of one function. Its result is nil if it did not begin. After an error the
// function gets no more turns.
type Turn func(ctx context.Context, s *Search, of *Tally) (*campaign.Result, error)

// InTurns searches each function in turn. Without a limit it goes round until one fails.
func (s Search) InTurns(ctx context.Context, functions []target.Function, turn Turn) (all []*Tally, interrupted bool) {
	all = s.share(functions)
	endless := s.Config.Time == 0 && s.Config.Execs == 0
	for left := slices.Clone(all); len(left) > 0; s.Config.Seed++ {
		if endless {
			s.Config.Time = defaultTurn * time.Duration(len(left))
		}
		interrupted = s.round(ctx, left, turn)
		left = slices.DeleteFunc(left, func(t *Tally) bool { return t.Error != "" })
		if interrupted || !endless || !s.Config.KeepGoing && slices.ContainsFunc(all, (*Tally).Failed) {
			break
		}
	}
	doubtUnevaluated(all)
	doubtOpenGoals(all)
	return all, interrupted
}

// share prepares the search for some functions, and returns a tally for each.
func (s *Search) share(functions []target.Function) (all []*Tally) {
	for _, fn := range functions {
		all = append(all, &Tally{Package: fn.Package.ImportPath, Target: fn.Name, function: fn, evaluations: progress.Evaluations{}})
	}
	s.several = len(all) > 1
	s.Config.SharesChecks = s.several
	return all
}

// of returns the search of one function.
func (s Search) of(t *Tally) Search {
	s.Spec = s.Spec.For(t.function)
	if s.Spec.Dir != "" && s.several {
		s.Spec.Dir = filepath.Join(s.Spec.Dir, filepath.FromSlash(t.Package), t.Target)
	}
	return s
}

// doubtUnevaluated makes the functions inconclusive that have an annotated check which none of them has evaluated.
// A function need not reach a check that another one reaches, since they share the code of their packages.
func doubtUnevaluated(all []*Tally) {
	ofAll := progress.Evaluations{}
	for _, t := range all {
		ofAll.Add(t.evaluations)
	}
	for _, t := range all {
		for check := range t.evaluations {
			t.evaluations[check] = ofAll[check]
		}
		if doubt := t.evaluations.Doubt(); doubt != "" && !t.Failed() {
			t.Verdict = t.Verdict.And(verdict.Inconclusive)
			t.Doubts = append(t.Doubts, doubt)
		}
	}
}

// doubtOpenGoals is like doubtUnevaluated for the goals that have held in none of the functions.
func doubtOpenGoals(all []*Tally) {
	isAnswered := map[string]bool{} // the faults of one harness earn nothing for another, so their counts do not add up
	for _, t := range all {
		for _, g := range t.goals {
			isAnswered[g.Name] = isAnswered[g.Name] || !g.IsOpen()
		}
	}
	isOpen := func(a answer.Answer) bool { return !isAnswered[a.Name] }
	for _, t := range all {
		if doubt := answer.Doubt(ordered.Filter(t.answers, isOpen)); doubt != "" && !t.Failed() {
			t.Verdict = t.Verdict.And(verdict.Inconclusive)
			t.Doubts = append(t.Doubts, doubt)
		}
	}
}

// round gives each function one turn, and reports whether it was interrupted.
func (s Search) round(ctx context.Context, list []*Tally, turn Turn) (interrupted bool) {
	left := budget(s.Config.Time)
	for i, t := range list {
		one := s.of(t)
		if s.Config.Time > 0 {
			one.Config.Time = left.share(len(list) - i)
		}
		s.Source.Logf("%d of %d: %s of %s", i+1, len(list), t.Target, t.Package)
		r, err := turn(ctx, &one, t)
		if err != nil && ctx.Err() == nil {
			t.Error = err.Error()
		}
		if r != nil {
			t.add(r)
			left.spend(one.Config.Time, r.Elapsed)
		}
		if ctx.Err() != nil || r != nil && r.Interrupted {
			return true
		}
	}
	return false
}

// A budget is what is left of -time. The time that a function leaves of its share goes to the functions after
// it. Time that it takes beyond its share, to shrink a failure, is not charged.
type budget time.Duration

// share returns the time for the first of n functions. It never returns 0, which would mean no limit.
func (b budget) share(n int) time.Duration { return max(time.Duration(b)/time.Duration(n), 1) }

func (b *budget) spend(share, elapsed time.Duration) { *b -= budget(min(share, elapsed)) }
