package campaign

import (
	"cmp"
	"context"
	"errors"

	"github.com/ijongo/ijongo/cmd/internal/campaign/answer"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/base/counts"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// goals is what a search knows of its goals.
type goals struct {
	questions []funnel.Question
	counts    wire.Funnels
	counter   *funnel.Counter           // for the runs that no worker counts
	lastHits  map[uint32]uint64         // by bin: those of the runs that have ended their process
	again     map[string]*wire.Funnels  // by the name of a failure: the counts of a run of its stored input
	nearest   map[string]*answer.Run    // by the name of a question
	needs     map[answer.KnownRuns]bool // whether the shrunk example of such runs passes all stages
}

func newGoals(c *Config, d *wire.Description) goals {
	g := goals{lastHits: map[uint32]uint64{}, again: map[string]*wire.Funnels{}, nearest: map[string]*answer.Run{}, needs: map[answer.KnownRuns]bool{}}
	if c.Near == nil { // or the user's scenario says what to try
		g.questions = funnel.Questions(c.Goal, d.Items, d.Annotations, d.Places)
	}
	for i := range g.questions {
		q, isOfChange := &g.questions[i], c.Folder.Info.Changed != ""
		if q.IsBlock() {
			q.Asked = isOfChange && !c.Accepted.Has(d.Items[q.Items[0]].Doc)
		} else if isOfChange && c.Goal == "" { // the change has no block, and so is not to blame
			q.Asked = false
		}
	}
	g.counter = funnel.NewCounter(g.questions, d.Items)
	return g
}

// countsOf returns the counts of one run that has been requested with Touch, or has ended its process.
func (g *goals) countsOf(o *wire.Outcome, end funnel.Ending) *wire.Funnels {
	touched := cmp.Or(o.Touched, &wire.Touched{Bins: o.LastBins})
	for _, bin := range touched.Bins {
		g.counter.Hit(bin)
	}
	for _, id := range touched.Visited {
		g.counter.Visit(id)
	}
	end.Key, end.Size = o.Key, len(o.Input)
	g.counter.End(end)
	return g.counter.Take()
}

// countForGoals counts a run that no worker has: it has ended its process, or the observer has made it.
func (s *search) countForGoals(o wire.Outcome) {
	if len(s.goals.questions) == 0 {
		return
	}
	end := funnel.Ending{Class: verdict.Fail, Keep: func() *wire.Outcome { return &o }}
	switch {
	case o.Ending == wire.OK && o.Touched == nil: // a scenario that the harness has refused
		return
	case o.Ending == wire.OK:
		end.Class, end.Chronicle = o.Touched.Class, o.Touched.Chronicle
	case s.triage.Class(&o) != "":
		end.Class, end.Known = verdict.Known, []string{o.Key}
	}
	for _, bin := range o.LastBins {
		s.goals.lastHits[bin]++
	}
	counts.Add(&s.goals.counts, s.goals.countsOf(&o, end))
}

// traceFailures runs the input of each failure once more, to see which stages it passes. It has been shrunk since the
// search has counted it, or the search has not made it at all.
func (s *search) traceFailures(ctx context.Context) error {
	defer s.triage.Runner.Fresh()
	for _, f := range s.found {
		isTooSlow := f.Ending == wire.Hang || f.Ending == wire.Memory
		if len(s.goals.questions) == 0 || isTooSlow || f.Unconfirmed {
			continue
		}
		o, err := s.triage.Runner.Touch(ctx, f.Input)
		switch {
		case ctx.Err() != nil:
			return nil
		case errors.Is(err, process.ErrIdle):
		case err != nil:
			return err
		case o.FailsWith(f.Key):
			s.goals.again[f.Name] = s.goals.countsOf(&o, funnel.Ending{Class: verdict.Fail})
		}
	}
	return nil
}

// mostKeptWhenInterrupted bounds the nearest runs that an interrupted search stores. Thousands would take a minute.
const mostKeptWhenInterrupted = 64

// keepNearest writes the best run of each question to the campaign directory.
func (s *search) keepNearest(ctx context.Context) error {
	funnels := s.goals.counts.ByName()
	for _, q := range s.goals.questions {
		if q.IsBlock() {
			continue
		}
		if err := s.Folder.ForgetNearest(q.Name); err != nil {
			return err
		}
		f := funnels[q.Name]
		mustHurry := ctx.Err() != nil && len(s.goals.nearest) >= mostKeptWhenInterrupted
		if f == nil || f.Nearest.Run == nil || mustHurry {
			continue
		}
		best := f.Nearest
		run, depth := s.triage.NewFailure(*best.Run, s.inputOf(best.Run)), funnel.Depth(best.Depth)
		if q.Suspicion != nil && run.Steps && depth.Stages() > 0 { // so that a replay marks them
			stages := scenario.Stages{Suspicion: q.Suspicion.Name, Passed: depth.Stages(), Of: q.Last.Stages()}
			run.EditScenario(s.desc, func(c *scenario.Scenario) { engines.For(c).MarkStages(c, stages) })
		}
		file, err := s.Folder.KeepForGoal(q.Name, run, best.Passes && depth >= q.Last)
		if err != nil {
			return err
		}
		s.goals.nearest[q.Name] = &answer.Run{File: folder.Relative(s.Folder.Dir, file), Stages: depth.Stages(), Passes: best.Passes}
	}
	return nil
}

// inputOf returns the input that repeats a run of a worker.
func (s *search) inputOf(o *wire.Outcome) repro.Input {
	if o.Played != nil && o.Played.Scenario != "" {
		return engines.Parse([]byte(o.Played.Scenario), s.desc)
	}
	return engines.Parse(o.Input, s.desc)
}

// answers returns those of the search so far. The account may be nil.
func (s *search) answers(account *wire.Account) []answer.Answer {
	of := s.forAnswers(account)
	if s.last && len(of.Questions) > 0 {
		of.Code = &answer.Code{Edges: s.cover.OwnEdges(), Read: s.Source, Lines: s.Lines}
	}
	return of.Answers()
}

func (s *search) forAnswers(account *wire.Account) *answer.Search {
	of := &answer.Search{
		Description: s.desc, Questions: s.goals.questions, Counts: s.goals.counts, Nearest: s.goals.nearest, Account: account,
		Needs: s.goals.needs,
		Item:  func(index int) *cover.Item { return s.cover.OwnItem(index, s.goals.lastHits) },
	}
	for _, a := range s.aside.counts {
		if a.Class == wire.Known {
			of.Known = append(of.Known, a.Key)
		}
	}
	for _, f := range s.found {
		of.Found = append(of.Found, answer.Found{
			Name: f.Name, Key: f.Key, EndsWorker: repro.Fatal(f.Ending), Again: s.goals.again[f.Name],
			File: folder.Relative(s.Folder.Dir, cmp.Or(f.ScenarioPath(), f.InputPath())),
		})
	}
	return of
}
