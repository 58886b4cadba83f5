package closure

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/campaign/process"
	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/judge"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/ordered"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/cover"
	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Saved says what [Save] has written.
type Saved struct {
	Dir                    string
	Scenarios, Steps, Bins int
	Missing                []string // bins that were hit or saved before, and that no passing run hits now
}

// A candidate is a scenario and its run.
type candidate struct {
	*scenario.Scenario
	outcome wire.Outcome
	hit     map[string]bool
}

type saver struct {
	*target.Target
	desc   *wire.Description
	runner *process.Runner
	bins   binList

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
	if !engine.Of(d).Edits {
		return nil, fmt.Errorf("%s is no simulated cluster, and has no scenarios of goals (leave out -goal to shrink its corpus)", t.Name)
	}
	s := &saver{Target: t, desc: d, runner: r, bins: binsOf(d), missing: map[string]bool{}}
	if s.wanted, err = wantedBins(d, goal); err != nil {
		return nil, err
	}
	dir := Dir(t.Package.Dir, t.Name, goal)
	old, err := s.savedFiles(dir)
	if err != nil {
		return nil, err
	}
	if err := s.collect(ctx, old); err != nil {
		return nil, err
	}
	chosen, err := s.choose(ctx)
	if err != nil {
		return nil, err
	}
	if len(chosen) == 0 {
		return nil, fmt.Errorf("no run that passes has hit a bin of the goal (search with ijongo fuzz -goal %s, and fix its failures or name them with -known)", goal)
	}
	return s.write(dir, goal, chosen, old)
}

// wantedBins returns those of a goal.
func wantedBins(d *wire.Description, goal string) ([]string, error) {
	of := map[string][]string{}
	for _, item := range d.Items {
		for _, bin := range item.Bins {
			if bin.Kind == ijon.Wanted && item.Goal != "" {
				of[item.Goal] = append(of[item.Goal], binName(&item, &bin))
			}
		}
	}
	switch {
	case len(of) == 0:
		return nil, fmt.Errorf("no goal has bins (give a covergroup or a cover the clause: goal %s)", goal)
	case of[goal] == nil:
		return nil, fmt.Errorf("no covergroup or cover has this goal (there are %s)", strings.Join(slices.Sorted(maps.Keys(of)), ", "))
	}
	slices.Sort(of[goal])
	return slices.Compact(of[goal]), nil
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
			for _, bin := range item.Bins {
				if bin.Hits > 0 && s.expect(binName((*ijon.Item)(item), &bin)) && bin.First != "" {
					files = append(files, filepath.Join(home, cover.InputsDir, filepath.Base(bin.First)))
				}
			}
		}
	}
	slices.Sort(files)
	return slices.Compact(files), nil
}

// collect finds the candidates. The first run that has hit a bin may have failed later, but the corpus has a
// scenario that ends at the bin. The bins of a file that is gone stay missing.
func (s *saver) collect(ctx context.Context, saved []string) error {
	firsts, err := s.firstInputs()
	if err != nil {
		return err
	}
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
			err = s.consider(ctx, f.Path, s.endsAtMissing)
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

func (s *saver) endsAtMissing(parsed *scenario.Scenario) bool {
	if parsed == nil || len(parsed.Steps) == 0 {
		return false
	}
	t := parsed.Steps[len(parsed.Steps)-1].When
	return t != nil && slices.ContainsFunc(slices.Collect(maps.Keys(s.missing)), func(bin string) bool { return strings.HasPrefix(bin, t.Name+" = "+t.Value) })
}

// consider makes a candidate of the input in a file, if its scenario suits. That is nil for bytes.
func (s *saver) consider(ctx context.Context, path string, suits func(*scenario.Scenario) bool) error {
	input, err := os.ReadFile(path)
	parsed := engine.Parse(input, s.desc).Scenario
	if err != nil || !suits(parsed) {
		return wholefile.IgnoreMissing(err)
	}
	if parsed == nil {
		if parsed, _, err = engine.Convert(ctx, s.runner, input); err != nil {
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
func (s *saver) choose(ctx context.Context) (chosen []*candidate, err error) {
	slices.SortStableFunc(s.candidates, func(a, b *candidate) int { return len(a.Steps) - len(b.Steps) })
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
	for i := len(chosen) - 1; i >= 0 && err == nil; i-- {
		if own := s.onlyIn(chosen[i], slices.Concat(chosen[:i], chosen[i+1:])); len(own) == 0 {
			chosen = slices.Delete(chosen, i, i+1)
		} else {
			chosen[i], err = s.shorten(ctx, chosen[i], own)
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

// shorten bisects a candidate for about the fewest first steps that hit some bins. Removing an earlier step would
// change all that follows it.
func (s *saver) shorten(ctx context.Context, c *candidate, bins []string) (*candidate, error) {
	const precision = 8 // one part in so many
	for tooFew := 0; len(c.Steps)-tooFew > max(1, len(c.Steps)/precision); {
		prefix := c.Clone()
		prefix.Steps = prefix.Steps[:(tooFew+len(c.Steps))/2]
		shorter, err := s.play(ctx, prefix)
		switch {
		case err != nil:
			return nil, err
		case slices.ContainsFunc(bins, func(bin string) bool { return !shorter.hit[bin] }):
			tooFew = len(prefix.Steps)
		default:
			c = shorter
		}
	}
	return c, nil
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
		text := c.Format()
		e := entry{File: fileName(text), Bins: s.onlyIn(c, chosen[:i])}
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

func fileName(text []byte) string { return corpus.Name(text)[:8] + judge.ScenarioExt }

// removeUnedited removes a saved scenario, unless its name shows that the user has changed its text.
func removeUnedited(path string) error {
	text, err := os.ReadFile(path)
	if err == nil && filepath.Base(path) == fileName(text) {
		err = os.Remove(path)
	}
	return wholefile.IgnoreMissing(err)
}
