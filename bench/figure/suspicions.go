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

// The CPU seconds of the search whose funnel the author of a suspicion saw before each refinement.
const (
	libraryTrial = 5
	serverTrial  = 20
)

// suspectedSubjects lists the bugs of the figure suspicions. The bugs of a set that have the same library and settings
// share their campaigns, unless an arm seeks the suspicion about one of them.
func suspectedSubjects() ([]runner.Subject, error) {
	subjects, err := deepSubjects("suspicions")()
	if err != nil {
		return nil, err
	}
	for i := range subjects {
		if subjects[i].Aimed, err = aimedAt(subjects[i], libraryTrial); err != nil {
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

// recentSubjects lists the bugs of the figure recent. Those of a server share their campaigns in the same way.
func recentSubjects() (list []runner.Subject, err error) {
	for _, server := range []runner.Subject{recentEtcd, recentNATS} {
		if server.Bugs, err = withLastStages(server.Bugs); err != nil {
			return nil, err
		}
		for _, bug := range server.Bugs {
			s := server
			s.Name, s.Bugs = bug.Name, []runner.Bug{bug}
			if s.Aimed, err = aimedAt(s, serverTrial); err != nil {
				return nil, err
			}
			s.Shared = &server
			list = append(list, s)
		}
	}
	return list, nil
}

// withLastStages returns bugs whose evidence is their last stage, unless they have other evidence. Several of them
// fail the same check.
func withLastStages(bugs []runner.Bug) (list []runner.Bug, err error) {
	for _, b := range bugs {
		stages, err := runner.ReadStages(b.Stages)
		if err != nil {
			return nil, err
		}
		b.Evidence = cmp.Or(b.Evidence, "ijon cover "+stages[len(stages)-1].Name+":")
		list = append(list, b)
	}
	return list, nil
}

// aimedAt returns a subject with the last wording of the suspicion about its bug, or nil if it has none.
func aimedAt(s runner.Subject, trialSeconds int) (*runner.Subject, error) {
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
