package figure

import (
	"cmp"
	"fmt"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/deep"
	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// trialSeconds is the CPU time of the search whose funnel the author of a suspicion saw before each refinement.
const trialSeconds = 5

// suspectedSubjects lists the bugs of the figure suspicions. The bugs of a set that have the same library and settings
// share their campaigns, unless an arm seeks the suspicion about one of them.
func suspectedSubjects() ([]runner.Subject, error) {
	subjects, err := deepSubjects("suspicions")()
	if err != nil {
		return nil, err
	}
	for i := range subjects {
		if subjects[i].Aimed, err = aimedAt(subjects[i]); err != nil {
			return nil, err
		}
	}
	var list []runner.Subject
	campaignOf := func(s runner.Subject) string { return fmt.Sprint(s.Set, s.Build.Name, s.Settings) }
	for _, group := range ordered.Groups(subjects, campaignOf) {
		shared := sharedBy(group)
		for _, s := range group {
			s.Shared = shared
			list = append(list, s)
		}
	}
	return list, nil
}

// aimedAt returns a subject with the last wording of the suspicion about its bug, or nil if it has none.
func aimedAt(s runner.Subject) (*runner.Subject, error) {
	bug := s.Bugs[0].Name
	wordings, err := filepath.Glob(filepath.Join(deep.Dir, "suspicions", bug, "[1-4].ijon"))
	if len(wordings) == 0 {
		return nil, err
	}
	refinements := len(wordings) - 1
	s.Build.Name += "-" + bug
	s.Build.Further = wordings[refinements:]
	s.Goal = "suspected"
	s.Refining = float64(refinements * trialSeconds)
	return &s, nil
}

// sharedBy returns a subject in which the bugs of all subjects are on.
func sharedBy(subjects []runner.Subject) *runner.Subject {
	shared := subjects[0]
	shared.Bugs, shared.Aimed, shared.Specialized = nil, nil, nil
	var names []string
	for _, s := range subjects {
		bug := s.Bugs[0]
		bug.Env = s.Env
		shared.Bugs, names = append(shared.Bugs, bug), append(names, bug.Name)
	}
	library := strings.TrimPrefix(shared.Build.Name, deepPrefix)
	shared.Name = library + ": " + strings.Join(append([]string{"set " + shared.Set}, shared.Settings...), ", ")
	shared.Env = []string{deep.Variable + "=" + strings.Join(names, " ")}
	return &shared
}

// funnels has the stages of each suspicion with which some campaign has missed its bug.
func (r *report) funnels() *table {
	t := newTable("Funnels of the campaigns without a find: how many passed each stage, with how many runs, and why one got no further.",
		"bug", "arm", "stage", "campaigns", "runs", "why")
	for _, s := range r.subjects {
		for _, c := range r.columns {
			misses := c.of(&s).Filter(func(r *runner.Record) bool { return len(r.Funnel) > 0 && !r.Found(s.Bugs[0].Name) })
			if len(misses) == 0 {
				continue
			}
			// With -report, some records may be of another wording.
			misses = misses.Filter(func(r *runner.Record) bool { return r.Setup == misses[0].Setup })
			for i, stage := range misses[0].Funnel {
				campaigns, runs, why := 0, uint64(0), ""
				for _, miss := range misses {
					passes := miss.Funnel[i]
					runs, why = runs+passes.Runs, cmp.Or(why, passes.Why)
					if passes.Runs > 0 {
						campaigns++
					}
				}
				t.row(s.Bugs[0].Name, c.Name, stage.Stage, outOf(campaigns, len(misses)), runs, why)
			}
		}
	}
	return t
}
