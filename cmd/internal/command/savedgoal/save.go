package savedgoal

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/engine"
	"github.com/ijongo/ijongo/cmd/internal/engine/engines"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Saved says what [Save] has written.
type Saved struct {
	Dir                    string
	Scenarios, Steps, Bins int
	Suspicions             []Shortest
	Missing                []string // bins that were hit or saved before, and that no passing run hits now
	MeetsKnown             bool     // a saved run goes past a known failure
}

// A Shortest is the saved scenario of a suspicion.
type Shortest struct {
	wire.Stages
	Path  string
	Steps []scenario.Step
}

// A candidate is a scenario and its run.
type candidate struct {
	*scenario.Scenario
	outcome wire.Outcome
	hit     map[string]bool
}

// meetsKnown reports whether a run has gone past a known failure. Its scenario then fails in a test without -known.
func meetsKnown(o wire.Outcome) bool { return o.Touched != nil && o.Touched.Class == verdict.Known }

type saver struct {
	*target.Target
	desc   *wire.Description
	engine engine.Engine
	runner *process.Runner
	bins   binList

	suspicions []*probe.Item   // of the goal
	wanted     []string        // the bins of the goal
	missing    map[string]bool // those that were hit or saved before, and that no candidate hits
	candidates []*candidate
}

// Save writes the scenarios of a goal of the searches in the target's directory. Those that it has saved before
// are candidates too, so a short search loses nothing. If one of them fails, Save changes nothing and returns
// a *[Failure]. The caller has locked the directory.
func Save(ctx context.Context, t *target.Target, r *process.Runner, goal string) (*Saved, error) {
	d, err := process.Describe(ctx, r.Target(), r.Timeout)
	if err != nil {
		return nil, err
	}
	if err := engines.Of(d).Refuse(engine.SaveGoal, t.Name); err != nil {
		return nil, err
	}
	s := &saver{Target: t, desc: d, engine: engines.Of(d), runner: r, bins: binsOf(d), missing: map[string]bool{}}
	if err := s.want(goal); err != nil {
		return nil, err
	}
	dir := Dir(t.Package.Dir, t.Name, goal)
	old, err := s.savedFiles(dir)
	if err != nil {
		return nil, err
	}
	if err := s.collect(ctx, goal, old); err != nil {
		return nil, err
	}
	s.wantFurthest()
	chosen, err := s.choose(ctx)
	if err != nil {
		return nil, err
	}
	if len(chosen) == 0 {
		return nil, fmt.Errorf("no run that passes has reached the goal (search with ijongo fuzz -goal %s; if its runs fail, commit their scenario instead, or name the failure with -known)", goal)
	}
	return s.write(dir, goal, chosen, old)
}

// want finds the bins and the suspicions of a goal.
func (s *saver) want(goal string) error {
	of := map[string][]string{}
	for _, item := range s.desc.Items {
		if item.IsSuspicion() && item.Goal == goal {
			s.suspicions = append(s.suspicions, &item)
		}
		for k, bin := range item.Bins {
			name := binName(&item, k)
			isEarlyStage := item.IsSuspicion() && !probe.HasNever(item.Bins) && !strings.HasSuffix(name, lastStage)
			if bin.Kind == probe.Wanted && item.Goal != "" && !isEarlyStage {
				of[item.Goal] = append(of[item.Goal], name)
			}
		}
	}
	switch {
	case of[goal] == nil && s.suspicions != nil:
		return errors.New("its only stage must never be passed, so there is no run to keep")
	case len(of) == 0:
		return fmt.Errorf("no goal has bins (write a suspicion, or give a covergroup or a cover the clause: goal %s)", goal)
	case of[goal] == nil:
		return fmt.Errorf("no suspicion, covergroup or cover has this goal (there are %s)", strings.Join(slices.Sorted(maps.Keys(of)), ", "))
	}
	s.wanted = ordered.Distinct(of[goal])
	return nil
}

// wantFurthest drops the stages of each suspicion that come before the furthest that a candidate has passed.
func (s *saver) wantFurthest() {
	for _, item := range s.suspicions {
		names := stageNames(item)
		for i := 1; i < len(names); i++ {
			if slices.ContainsFunc(s.candidates, func(c *candidate) bool { return c.hit[names[i]] }) && probe.HasNever(item.Bins) {
				s.wanted = slices.DeleteFunc(s.wanted, func(bin string) bool { return bin == names[i-1] })
			}
		}
	}
}

// expect notes a bin that some run has hit, and reports whether it is one of the goal.
func (s *saver) expect(bin string) bool {
	_, wanted := slices.BinarySearch(s.wanted, bin)
	if wanted {
		s.missing[bin] = true
	}
	return wanted
}

// savedFiles returns the scenarios that the index in a directory lists, if there is one.
func (s *saver) savedFiles(dir string) (files []string, err error) {
	x, err := readIndex(filepath.Join(dir, IndexName))
	if err != nil {
		return nil, wholefile.IgnoreMissing(err)
	}
	for _, e := range x.Scenarios {
		files = append(files, filepath.Join(dir, e.File))
		for _, bin := range e.Bins {
			s.expect(bin)
		}
	}
	return files, nil
}

// firstInputs returns the files of the runs that have been the first to hit a bin of the goal.
func (s *saver) firstInputs() (files []string, err error) {
	homes, err := cover.Homes(s.Dir)
	if err != nil {
		return nil, err
	}
	for _, home := range homes {
		p, err := cover.Read(cover.ProfileIn(home))
		if err != nil {
			return nil, err
		}
		for _, item := range p.Items {
			for k, bin := range item.Bins {
				if bin.Hits > 0 && s.expect(binName((*probe.Item)(item), k)) && bin.First != "" {
					files = append(files, filepath.Join(home, cover.InputsDir, filepath.Base(bin.First)))
				}
			}
		}
	}
	return ordered.Distinct(files), nil
}

// passedRuns returns the files of the passing runs that the searches have kept for a goal and its suspicions.
func (s *saver) passedRuns(goal string) ([]string, error) {
	files, err := folder.PassedRuns(s.Dir, goal)
	for _, item := range s.suspicions {
		if err == nil && item.Name != goal {
			var more []string
			more, err = folder.PassedRuns(s.Dir, item.Name)
			files = append(files, more...)
		}
	}
	return files, err
}

// collect finds the candidates. The first run that has hit a bin may have failed later, but the corpus has a
// scenario that ends at the bin. The bins of a file that is gone stay missing.
func (s *saver) collect(ctx context.Context, goal string, saved []string) error {
	firsts, err := s.firstInputs()
	if err != nil {
		return err
	}
	passed, err := s.passedRuns(goal)
	if err != nil {
		return err
	}
	firsts = append(firsts, passed...)
	s.Logf("replaying and shortening %s", plural.Of(len(saved)+len(firsts), "run"))
	for _, path := range saved {
		if err := wholefile.IgnoreMissing(s.addSaved(ctx, path)); err != nil {
			return err
		}
	}
	for _, path := range firsts {
		if err := s.consider(ctx, path, func(*scenario.Scenario) bool { return true }); err != nil {
			return err
		}
	}
	entries, err := corpus.AllFiles(s.Dir)
	for _, f := range corpus.Live(entries) {
		if err == nil && len(s.missing) > 0 {
			err = s.consider(ctx, f.Path, s.mayHitMissing)
		}
	}
	return err
}

// addSaved makes a candidate of a scenario that was saved before.
func (s *saver) addSaved(ctx context.Context, path string) error {
	f, err := judge.ReadScenario(path)
	if err != nil {
		return err
	}
	o, err := s.add(ctx, f.Scenario)
	if err == nil && fails(o) { // replacing it would hide a bug
		return &Failure{Path: path, Key: o.Key}
	}
	return err
}

// mayHitMissing reports whether an entry of the corpus is worth a run.
func (s *saver) mayHitMissing(parsed *scenario.Scenario) bool {
	const corpusRuns = 1000
	if s.engine.Budget().Affords(corpusRuns) {
		return true
	}
	if parsed == nil || len(parsed.Steps) == 0 {
		return false
	}
	t := parsed.Steps[len(parsed.Steps)-1].When
	if t == nil {
		return false
	}
	name := stageNumber.ReplaceAllString(t.Name, "")
	return slices.ContainsFunc(slices.Collect(maps.Keys(s.missing)), func(bin string) bool { return strings.HasPrefix(bin, name+" = "+t.Value) })
}

// stageNumber matches the end of a cluster's trigger at a stage, as in "votesTwice/2".
var stageNumber = regexp.MustCompile(`/[0-9]+$`)

// consider makes a candidate of the input in a file, if its scenario suits. That is nil for bytes.
func (s *saver) consider(ctx context.Context, path string, suits func(*scenario.Scenario) bool) error {
	input, err := os.ReadFile(path)
	parsed := engines.Parse(input, s.desc).Scenario
	if err != nil || !suits(parsed) {
		return wholefile.IgnoreMissing(err)
	}
	if parsed == nil {
		if parsed, _, err = engines.Convert(ctx, s.runner, input); err != nil {
			return fmt.Errorf("%s: %w", path, err)
		}
	}
	_, err = s.add(ctx, parsed)
	return err
}

// add runs a scenario, and makes it a candidate.
func (s *saver) add(ctx context.Context, run *scenario.Scenario) (wire.Outcome, error) {
	c, err := s.play(ctx, run)
	s.candidates = append(s.candidates, c)
	maps.DeleteFunc(s.missing, func(bin string, _ bool) bool { return c.hit[bin] })
	return c.outcome, err
}

func (s *saver) play(ctx context.Context, run *scenario.Scenario) (*candidate, error) {
	o, err := s.runner.Touch(ctx, run.Format())
	return &candidate{run, o, s.bins.hitBy(o)}, err
}

// choose returns few candidates that hit all that any does. Each is cut after the last bin that no other hits.
// A run that goes past a known failure is a candidate only for a bin that no other run hits.
func (s *saver) choose(ctx context.Context) (chosen []*candidate, err error) {
	slices.SortStableFunc(s.candidates, ordered.By(func(a *candidate) int { return len(a.Steps) }))
	isClean := func(c *candidate) bool { return !meetsKnown(c.outcome) }
	clean := ordered.Filter(s.candidates, isClean)
	s.candidates = append(clean, slices.DeleteFunc(s.candidates, func(c *candidate) bool { return isClean(c) || len(s.onlyIn(c, clean)) == 0 })...)
	sets := make([][]int, len(s.candidates))
	for i, c := range s.candidates {
		for n, bin := range s.wanted {
			if c.hit[bin] {
				sets[i] = append(sets[i], n)
			}
		}
	}
	for _, pick := range cover.Rank(sets) {
		chosen = append(chosen, s.candidates[pick.Set])
	}
	limit := shrinkTime / time.Duration(max(len(chosen), 1))
	for i := len(chosen) - 1; i >= 0 && err == nil; i-- {
		if own := s.onlyIn(chosen[i], slices.Concat(chosen[:i], chosen[i+1:])); len(own) == 0 {
			chosen = slices.Delete(chosen, i, i+1)
		} else {
			chosen[i], err = s.shorten(ctx, chosen[i], own, limit)
		}
	}
	return chosen, err
}

// onlyIn returns the bins of the goal that a candidate hits, and none of some others.
func (s *saver) onlyIn(c *candidate, others []*candidate) []string {
	return ordered.Filter(s.wanted, func(bin string) bool {
		return c.hit[bin] && !slices.ContainsFunc(others, func(other *candidate) bool { return other.hit[bin] })
	})
}

// write replaces the old files. A scenario is named by its text and the index comes after all of them, so an
// interrupt leaves the old set or the new one.
func (s *saver) write(dir, goal string, chosen []*candidate, old []string) (*Saved, error) {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return nil, err
	}
	saved, x := &Saved{Dir: dir, Scenarios: len(chosen), Missing: slices.Sorted(maps.Keys(s.missing))}, index{Format: format, Goal: goal}
	for i, c := range chosen {
		s.Info.Stamp(c.Scenario, s.Package.Dir, c.outcome)
		if s.Info.Timeout > process.DefaultTimeout {
			c.Limit = s.Info.Timeout
		}
		saved.MeetsKnown = saved.MeetsKnown || meetsKnown(c.outcome)
		bins := s.onlyIn(c, chosen[:i])
		stages := s.stagesAmong(bins)
		if c.Stages = (scenario.Stages{}); len(stages) > 0 {
			s.engine.Scenarios().MarkStages(c.Scenario, scenario.Stages(stages[0]))
		}
		text := scenario.FileText(c.Format())
		e := entry{File: fileName(text), Bins: bins}
		for _, passed := range stages {
			saved.Suspicions = append(saved.Suspicions, Shortest{passed, filepath.Join(dir, e.File), c.Steps})
		}
		if err := wholefile.Write(filepath.Join(dir, e.File), text, 0o644); err != nil {
			return nil, err
		}
		old = slices.DeleteFunc(old, func(path string) bool { return filepath.Base(path) == e.File })
		x.Scenarios, saved.Steps, saved.Bins = append(x.Scenarios, e), saved.Steps+len(c.Steps), saved.Bins+len(e.Bins)
	}
	text, err := json.MarshalIndent(x, "", "\t")
	if err == nil {
		err = wholefile.Write(filepath.Join(dir, IndexName), append(text, '\n'), 0o644)
	}
	for i := 0; i < len(old) && err == nil; i++ {
		err = removeUnedited(old[i])
	}
	return saved, err
}

// stagesAmong returns the stages of suspicions that are among some bins.
func (s *saver) stagesAmong(bins []string) (all []wire.Stages) {
	for _, item := range s.suspicions {
		names := stageNames(item)
		if i := slices.IndexFunc(names, func(name string) bool { return slices.Contains(bins, name) }); i >= 0 {
			all = append(all, wire.Stages{Suspicion: item.Name, Passed: i + 1, Of: len(names)})
		}
	}
	return all
}

func fileName(text []byte) string { return corpus.Name(text)[:8] + judge.ScenarioExt }

// removeUnedited removes a saved scenario, unless its name shows that the user has changed its text.
func removeUnedited(path string) error {
	text, err := os.ReadFile(path)
	if err == nil && filepath.Base(path) == fileName(text) {
		err = os.Remove(path)
	}
	return wholefile.IgnoreMissing(err)
}
