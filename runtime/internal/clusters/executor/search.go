//go:build go1.27

package executor

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/search"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A searcher joins the search of a cluster to the engine, which stores its corpus and reports its results.
type searcher struct {
	*search.Search
	cluster *drawnCluster
	editor  *editor
	checker checker

	sequel   *sequel // the next drawn run, or nil
	inSequel bool    // the latest run is a sequel
}

func (e *Executor) newSearcher(config wire.Config) (*searcher, error) {
	swept, err := readCrosses(config.Profile)
	if err != nil {
		return nil, fmt.Errorf("the sweep so far: %w", err)
	}
	c := search.Config{
		Features: feature.Config{Topics: topics(config.Goal), Sites: probe.Sites(), Code: config.Goal == "", Symptoms: config.Goal == ""},
		Spec:     e.Spec.Scope(), RNG: mutate.NewRNG(^config.Seed+uint64(config.Shard), config.Worker, config.Restarts), Date: os.Getenv(abi.EnvDate), Faults: config.Length,
		Mode: cmp.Or(config.Steer, wire.SteerOff), Without: leftOut(config),
		Goal: config.Goal != "", AtOnce: config.AtOnce || config.Restarts > 0, OneProcess: e.OneProcess,
		Part: feature.Part{Shard: config.Shard, Shards: config.Shards, Worker: config.Worker, Workers: config.Workers}, Swept: swept,
	}
	c.Features.IsEdited = func(t *scenario.Trigger) bool { return isEdited(t.String(), config.Edited) }
	switch config.Goal {
	case "":
		c.Features.Guesses = len(probe.Functions())
	case probe.ChangeGoal:
		c.Features.Aimed = aimedFunctions()
	}
	cluster := &drawnCluster{Executor: e, compiler: compiled.NewCompiler(e.Spec), best: map[probe.ID]uint64{}}
	edits := &editor{drawnCluster: cluster, NearConfig: config.Near, part: c.Part, rng: c.RNG}
	c.Editor, c.OnlyEdits = edits, config.Near.Only
	s, err := search.New(cluster, c)
	if err != nil {
		return nil, err
	}
	edits.suits = s.CouldMake
	return &searcher{Search: s, cluster: cluster, editor: edits, checker: checker{next: firstCheck, all: config.Steer == wire.SteerCheck}}, edits.load()
}

// isEdited reports whether the sorted list wire.Config.Edited has a trigger, or a function that the trigger names.
func isEdited(trigger string, edited []string) bool {
	names := []string{trigger}
	for word := range strings.FieldsSeq(trigger) {
		function, _, _ := strings.Cut(path.Base(word), ".func")
		names = append(names, function)
	}
	return slices.ContainsFunc(names, func(name string) bool {
		_, found := slices.BinarySearch(edited, name)
		return found
	})
}

// readCrosses returns the automatic crosses of a profile. The path may be "".
func readCrosses(path string) ([]wire.Cross, error) {
	if path == "" {
		return nil, nil
	}
	text, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var profile struct{ Crosses []wire.Cross }
	err = json.Unmarshal(text, &profile)
	return profile.Crosses, err
}

// aimedFunctions returns the functions that have a site, and a place at which the search is aimed. Such a
// place has no name that would outlast a change of the code, so the sites of its function stand for it.
func aimedFunctions() map[string]bool {
	packageAt := map[string]string{} // by the name of the file and the line
	for _, a := range probe.Annotations() {
		if i := strings.LastIndexByte(a.Pos, ':'); a.Goal == probe.ChangeGoal && i >= 0 {
			packageAt[path.Base(a.Pos[:i])] = a.Package
		}
	}
	functions := map[string]bool{}
	for _, s := range probe.Sites() {
		if p, ok := packageAt[path.Base(s.Pos)]; ok && (strings.HasPrefix(s.Func, p+".") || strings.HasPrefix(s.Func, "main.")) {
			functions[s.Func] = true
		}
	}
	return functions
}

// maxValues is how many values of a set are states, unless it says otherwise.
const maxValues = 256

// falling has the verbs that keep a record, and says whether a smaller value is better.
var falling = map[probe.Verb]bool{
	probe.VerbMax: false, probe.VerbStackMax: false, probe.VerbBits: false, probe.VerbStrDist: false,
	probe.VerbMin: true, probe.VerbStackMin: true, probe.VerbDist: true, probe.VerbCmp: true,
}

// topics returns all states that do not only observe. With a goal of the user's, only its own count as written,
// and come first. An aimed search and that of a mutant have no others. Without a goal there are also the system calls.
func topics(goal string) (all []feature.Topic) {
	most, falls, unnamed := map[string]int{}, map[string]bool{}, map[string]bool{}
	for _, a := range probe.Annotations() {
		most[a.StateName()], falls[a.StateName()] = a.Cap, falling[a.Verb]
		unnamed[a.StateName()] = a.Goal == probe.ChangeGoal
	}
	suggested := len(probe.Functions()) > 0
	narrow := goal == probe.ChangeGoal || goal == probe.MutantGoal
	places := placesOf(goal)
	for _, d := range compiled.DeclaredStates() {
		if d.Suspicion != nil {
			d.Clauses = d.Suspicion.Clauses
		}
		minor := goal != "" && d.Goal != goal && !places[d.Name]
		if minor && narrow || d.Observe && goal != probe.MutantGoal || unnamed[d.Name] {
			continue
		}
		t := feature.Topic{Name: d.Name, Weight: 1, Most: most[d.Name], Ranked: d.Ranked, Falls: d.Near || falls[d.Name], Written: !suggested && !minor, Minor: minor}
		if !narrow && d.Goal != probe.MutantGoal && d.Goal != "" && (d.Goal == goal || !places[d.Name]) {
			t.Goal = d.Goal
			if d.Item != nil {
				t.Grid = feature.NewGrid(d.Item)
			}
		}
		if d.Suspicion != nil && !minor {
			t.Suspicion, t.Passed, t.Completes, t.Written = d.Suspicion.Name, d.Passed, d.Passed == len(d.Suspicion.Stages), true
			describeStage(&t, d.Stage)
		}
		t.Valued, t.Changes, t.Spans = d.AnyValue || len(d.Bins) > 0, d.Holds && len(d.Bins) > 0, d.Group != 0
		if d.Near { // every property has one, whether or not it was meant to guide
			t.Weight = 0.25
		}
		if d.Weight > 0 {
			t.Weight = float64(d.Weight)
		}
		if d.Hashed && t.Most == 0 {
			t.Most = maxValues
		}
		all = append(all, t)
	}
	if goal != "" {
		slices.SortStableFunc(all, ordered.By(func(a feature.Topic) uint64 { return oneIf(a.Minor) }))
		return all
	}
	return append(all, feature.SystemCalls()...)
}

// play makes the run of a request. If the engine has read its input, the search may vary that from then on.
func (s *searcher) play() (o run.Outcome, err error) {
	c := s.cluster
	s.inSequel = c.request.Drawn && s.sequel != nil && !s.HasTrial()
	if s.inSequel {
		return s.playSequel()
	}
	if c.request.Drawn {
		return s.draw()
	}
	c.played = nil
	o, err = c.play()
	if err != nil || c.played == nil {
		return o, err
	}
	c.Ended(s.Table())
	if o.Failure == nil && !o.Played.BeyondLimits && len(c.request.Input) > 0 {
		s.Search.Adopt(c.played.Clone())
	}
	return o, nil
}

// draw makes a run of the search's own.
func (s *searcher) draw() (o run.Outcome, err error) {
	c := s.cluster
	c.failure = nil
	r, err := s.Run()
	if err != nil {
		return o, err
	}
	if r.Arm == search.Near {
		c.Ended(s.Table())
		s.editor.outcome.Cost.Kind = r.Arm
		return s.editor.outcome, nil
	}
	o.Input, o.Failure, o.Cost.Kind = r.Scenario.Format(), c.failure, r.Arm
	o.Origin, o.KeepAsBase = r.Scenario.Seed, r.KeepAsBase
	for _, f := range r.Finds {
		o.Finds = append(o.Finds, run.Find{For: f.For, Input: f.Scenario.Format()})
	}
	if c.failure != nil && c.OneProcess {
		o.Failure, err = s.confirm(o.Input)
	} else if !c.limiter.overrun.Passed && s.checker.due(c) {
		err = s.checker.compare(c, o.Input)
	}
	return o, err
}

// Ended gives the table the best values of the run that has just ended.
func (c *drawnCluster) Ended(t *feature.Table) {
	all := probe.Annotations()
	for _, touch := range (probe.Run{}).Touched(probe.Slots, nil) {
		a := &all[touch.ID]
		if _, ranked := falling[a.Verb]; !ranked {
			continue
		}
		c.best[touch.ID] = max(c.best[touch.ID], touch.Value)
		t.NoteBest(probe.NamedVisit{Name: a.StateName(), Value: a.Format(touch.Value), By: touch.Element, Rank: touch.Value, Retired: touch.Retired})
	}
}

// confirm repeats a drawn run that has failed in a process with other runs before it.
func (s *searcher) confirm(played []byte) (*run.Failure, error) {
	c := s.cluster
	j, mistake := compiled.Prepare(c.Variants, played)
	if mistake != nil {
		return nil, mistake
	}
	f, _, err := c.inNewProcess(j, c.failure)
	if err == nil {
		err = c.takeOver(j)
	}
	return f, err
}

// Adopt takes a scenario that a search has written. Any other input is run first.
func (s *searcher) Adopt(input []byte) bool {
	if s.OnlyEdits { // it has no use for a corpus
		return true
	}
	if !scenario.Is(input) {
		return false
	}
	stored, err := scenario.Parse(input)
	if err != nil || !stored.Watch { // its run says what is wrong with it
		return false
	}
	s.Search.Adopt(stored)
	return true
}

func (s *searcher) Describe(r *wire.Stats) {
	s.Search.Describe(r)
	r.Checked, r.Equal = r.Checked+s.checker.compared, r.Equal+s.checker.compared-s.checker.differed
	if r.Steering != nil {
		if edits := &s.editor.report; s.OnlyEdits || edits.Drawn > 0 {
			r.Steering.Near = edits.Plus(nil)
		}
		r.Steering.Note = s.cluster.cache.off()
		r.Steering.Compared, r.Steering.Differed, r.Steering.Differs = s.checker.compared, s.checker.differed, s.checker.first
	}
	// The engine knows only the values that would guide it, and so none of a failing run, or after until.
	r.Best = slices.DeleteFunc(r.Best, func(b wire.Best) bool { return s.cluster.best[probe.ID(b.ID)] != 0 })
	for id, a := range probe.Annotations() {
		if rank := s.cluster.best[probe.ID(id)]; rank != 0 {
			r.Best = append(r.Best, wire.Best{ID: int32(id), Value: a.Format(rank)})
		}
	}
}

// leftOut returns the names of "-x without".
func leftOut(config wire.Config) []string {
	return strings.FieldsFunc(config.Without, func(r rune) bool { return r == ',' })
}
