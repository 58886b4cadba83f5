package figure

import (
	"cmp"
	"fmt"
	"maps"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/bench/runner"
	"github.com/ijongo/ijongo/internal/failure/judge"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// nearSubjects returns a subject for each step of each bug's scenario: of the small servers, and of the examples if
// it has two to six steps.
func nearSubjects() (list []runner.Subject, err error) {
	whole, err := Small(SmallDir)
	if err != nil {
		return nil, err
	}
	whole = slices.DeleteFunc(whole, func(s runner.Subject) bool { return s.Set == Fixed })
	files, _ := filepath.Glob("examples/*/found/*.scenario") // the pattern is well-formed
	for _, file := range files {
		dir := filepath.Dir(filepath.Dir(file))
		name := filepath.Base(dir) + "/" + strings.TrimSuffix(filepath.Base(file), ".scenario")
		whole = append(whole, runner.Subject{Name: name, Set: Field, Build: runner.Build{Name: name, Dir: dir}, Bugs: []runner.Bug{{Scenario: file}}})
	}
	for _, s := range whole {
		f, err := judge.ReadScenario(s.Bugs[0].Scenario)
		if err != nil {
			return nil, err
		}
		if s.Set != Field || 2 <= len(f.Steps) && len(f.Steps) <= 6 && f.Expect != "" {
			list = append(list, withoutEachStep(s, f)...)
		}
	}
	return list, nil
}

// withoutEachStep leaves out a step whose removal leaves no scenario, as when a later step names its machine "it".
func withoutEachStep(whole runner.Subject, f *judge.Scenario) (list []runner.Subject) {
	for i := range f.Steps {
		s, rest := whole, f.Clone()
		rest.Steps = slices.Delete(rest.Steps, i, i+1)
		if _, err := scenario.Parse(rest.Format()); err != nil {
			continue
		}
		s.Name, s.Near, s.Removed, s.Others = fmt.Sprintf("%s without step %d", whole.Name, i+1), f.Path, i, false
		s.Build.Name, s.Test = "near-"+s.Build.Name, cmp.Or(f.Test, s.Test, "Fuzz.*")
		s.Bugs = []runner.Bug{{Name: whole.Name, Failure: regexp.QuoteMeta(f.Expect)}}
		list = append(list, s)
	}
	return list
}

// near has the runs until each bug is found again, for each step that was removed.
func (r *report) near() []*table {
	each := newTable("Runs until the bug, without each step in turn. After 1 run the step was not needed; a dash is no find.", "bug", "runs")
	total := newTable("The bugs that were found whichever step was removed, and the needed steps that were made up for.", "set", "bugs", "steps")
	for _, set := range r.Sets {
		cells, hidden := map[string][]string{}, false
		for _, s := range r.subjects {
			for _, one := range r.columns[0].of(&s) {
				if bug := s.Bugs[0].Name; s.Set == set {
					cells[bug], hidden = append(cells[bug], runsUntil(one.UntilBug(bug))), s.Hidden
				}
			}
		}
		bugs, counts, steps := 0, map[string]int{}, 0
		for _, bug := range slices.Sorted(maps.Keys(cells)) {
			if !hidden {
				each.row(bug, strings.Join(cells[bug], ", "))
			}
			if !slices.Contains(cells[bug], "-") {
				bugs++
			}
			for _, cell := range cells[bug] {
				counts[cell]++
				steps++
			}
		}
		if needed := steps - counts["1"]; steps > 0 {
			total.row(set, outOf(bugs, len(cells)), outOf(needed-counts["-"], needed))
		}
	}
	return []*table{each, total}
}

func runsUntil(u runner.Until) string {
	if u.Censored {
		return "-"
	}
	return fmt.Sprint(u.Runs)
}
