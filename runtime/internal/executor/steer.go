package executor

import (
	"os"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/control"
	"github.com/ijongo/ijongo/runtime/internal/run"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/internal/script"
	"github.com/ijongo/ijongo/runtime/internal/steer"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A steerer joins the steered search to the engine, which makes the random runs and hears of
// all results.
type steerer struct {
	search  *steer.Search
	cluster *steeredCluster

	checker checker
	best    map[ijon.ID]uint64 // the rank of each max and its like, over all runs and instances
}

func (e *Executor) newSteerer(config wire.Config) *steerer {
	sc := steer.Config{
		Topics: topics(config.Goal), Spec: e.searched(e.Spec), Date: os.Getenv(abi.EnvDate), Outages: &e.outages,
		Variant: e.variant,
		Sites:   ijon.Sites(), StandIns: len(ijon.Functions()),
		RNG:   mutate.NewRNG(^config.Seed, config.Worker, config.Restarts),
		Order: config.Seed, Part: config.Worker, Parts: config.Workers,
		Goal: config.Goal != "", Blind: config.Steer == wire.SteerBlind, OnlyFaults: e.onlyFaults,
		AtOnce: config.AtOnce || config.Restarts > 0,
	}
	if sc.Parts < 1 {
		sc.Parts = 1
	}
	if config.Shards > 1 { // their seeds differ
		sc.Order, sc.Part, sc.Parts = 0, sc.Part*config.Shards+config.Shard, sc.Parts*config.Shards
	}
	c := &steeredCluster{Executor: e, compiler: script.NewCompiler(e.Spec)}
	return &steerer{search: steer.New(c, sc), cluster: c, best: map[ijon.ID]uint64{}, checker: checker{next: firstCheck, all: config.Steer == wire.SteerCheck}}
}

// variant returns the cluster whose settings the search chooses.
func (e *Executor) variant(choose func(schedule.Setting) string) (*schedule.Spec, error) {
	if e.onlyFaults {
		choose = schedule.SettingsOf(nil)
	}
	c, err := e.Variants.Draw(choose)
	if err != nil {
		return nil, err
	}
	return e.searched(c), nil
}

// maxValues is how many values of a set steer, unless it says otherwise.
const maxValues = 256

// falling has the verbs that keep a record, and says whether a smaller value is better.
var falling = map[ijon.Verb]bool{
	ijon.VerbMax: false, ijon.VerbStackMax: false, ijon.VerbBits: false, ijon.VerbStrDist: false,
	ijon.VerbMin: true, ijon.VerbStackMin: true, ijon.VerbDist: true, ijon.VerbCmp: true,
}

// topics returns what steers: the states of a goal or, without one, all that do not only
// observe, and the rare system calls.
func topics(goal string) (all []steer.Topic) {
	most, falls := map[string]int{}, map[string]bool{}
	for _, a := range ijon.Annotations() {
		most[a.StateName()], falls[a.StateName()] = a.Cap, falling[a.Verb]
	}
	suggested := len(ijon.Functions()) > 0
	for _, d := range script.DeclaredStates() {
		if goal != "" && d.Goal != goal || d.Observe {
			continue
		}
		t := steer.Topic{
			Name: d.Name, Weight: 1, Ranked: d.Ranked, Falls: d.Near || falls[d.Name], Valued: d.AnyValue || len(d.Bins) > 0,
			Changes: d.Holds && len(d.Bins) > 0, Spans: d.Group != 0, Written: !suggested,
		}
		if d.Near { // every property has one, whether or not it was meant to steer
			t.Weight = 0.25
		}
		if d.Weight > 0 {
			t.Weight = float64(d.Weight)
		}
		if t.Most = most[d.Name]; d.Hashed && t.Most == 0 {
			t.Most = maxValues
		}
		all = append(all, t)
	}
	if goal != "" {
		return all
	}
	calls := make([]steer.Topic, len(abi.RareCalls))
	for i, name := range abi.RareCalls {
		calls[i] = steer.Topic{Name: name, Weight: 1, Call: true}
	}
	return append(append(calls, all...), steer.CallersTopics()...)
}

// play makes the run of a request. The search learns from the engine's runs too.
func (s *steerer) play() (o run.Outcome, err error) {
	defer s.noteRecords()
	c := s.cluster
	if c.request.Steered {
		return s.steer()
	}
	if o, err = c.play(); err == nil && c.head != nil && !scenario.Is(c.request.Input) {
		s.search.Ran(costOf(c.head, false))
		if len(c.Operations) > 0 {
			end := steer.Stop{Over: true, Failed: o.Failure != nil, Edges: ijon.Counters()}
			noteCalls(&end, control.BlockOf(c.head))
			s.search.Observe(c.played, &end)
		}
		counts := control.BlockOf(c.head).SiteCounts()
		if len(c.request.Input) == 0 {
			s.search.NoteBaseline(counts)
		}
		s.search.NoteSites(counts)
	}
	return o, err
}

// playBaseline makes the run without faults, which only one worker gets from the engine. That one
// also reports its failure.
func (s *steerer) playBaseline() error {
	c := s.cluster
	j, mistake := script.Prepare(c.Variants, nil)
	if mistake != nil {
		return mistake
	}
	if _, _, err := c.once(j); err != nil {
		return err
	}
	s.search.NoteBaseline(control.BlockOf(c.head).SiteCounts())
	return nil
}

// steer makes a run of the search's own.
func (s *steerer) steer() (o run.Outcome, err error) {
	c := s.cluster
	if c.failure = nil; s.search.NeedsBaseline() {
		if err := s.playBaseline(); err != nil {
			return o, err
		}
		c.limiter.open(c.request, c.Spec)
	}
	played, finds, err := s.search.Run()
	if err != nil {
		return o, err
	}
	o.Input, o.Failure, o.Cost.Kind = played.Format(), c.failure, s.search.Kind()
	for _, f := range finds {
		o.Prefixes = append(o.Prefixes, run.Prefix{State: f.State, Input: f.Scenario.Format()})
	}
	if c.failure != nil && c.OneProcess {
		o.Failure, err = s.confirm(o.Input)
	} else if !c.limiter.overrun.Passed && s.checker.due(c) {
		err = s.checker.compare(c, o.Input)
	}
	return o, err
}

// noteRecords takes the best values of the run that has just ended.
func (s *steerer) noteRecords() {
	all := ijon.Annotations()
	for _, t := range (ijon.Run{}).Touched(ijon.Slots, nil) {
		a := &all[t.ID]
		if _, ranked := falling[a.Verb]; !ranked {
			continue
		}
		if t.Value > s.best[t.ID] {
			s.best[t.ID] = t.Value
		}
		if !a.Observe {
			s.search.Note(ijon.Visit{Name: a.StateName(), Value: a.Format(t.Value), By: t.Element, Rank: t.Value, Retired: t.Retired})
		}
	}
}

// confirm repeats a steered run that has failed in a process with other runs before it.
func (s *steerer) confirm(played []byte) (*run.Failure, error) {
	c := s.cluster
	j, mistake := script.Prepare(c.Variants, played)
	if mistake != nil {
		return nil, mistake
	}
	f, _, err := c.inNewProcess(j, c.failure)
	if err == nil {
		err = c.takeOver(j)
	}
	return f, err
}

func (s *steerer) Due() bool { return s.search.Due() }

func (s *steerer) Adopt(input []byte) bool {
	if !scenario.Is(input) {
		return false
	}
	prefix, err := scenario.Parse(input)
	if err != nil {
		return false // its run says what is wrong with it
	}
	if n := len(prefix.Steps); n > 0 && prefix.Steps[n-1].When != nil { // what another search has chosen
		if sites := script.SitesOf(prefix.Steps[n-1].When.State); sites.To > 0 {
			s.search.AdoptSite(sites.From)
		}
	}
	return s.search.Adopt(prefix)
}

func (s *steerer) Describe(r *wire.Stats) {
	s.search.Describe(r).Note = s.cluster.cache.off()
	s.checker.describe(r)
	// The engine knows only the values that would guide it: none of a failing run, or after until.
	best := r.Best[:0]
	for _, b := range r.Best {
		if s.best[ijon.ID(b.ID)] == 0 {
			best = append(best, b)
		}
	}
	for id, a := range ijon.Annotations() {
		if rank := s.best[ijon.ID(id)]; rank != 0 {
			best = append(best, wire.Best{ID: int32(id), Value: a.Format(rank)})
		}
	}
	r.Best = best
}
