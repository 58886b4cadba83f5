package runner

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/fuzzing"
)

// An Arm is a way to search: flags of ijongo fuzz.
type Arm struct {
	Name  string
	About string

	X       []string // NAME=VALUE, as for -x
	Goal    string   // as for -goal
	Bare    bool     // the build has none of the subject's sidecars
	Aimed   bool     // the search is told the subject's Aims, or without any its Changed
	Changed bool     // the search is told the subject's Changed

	Engine      Engine // "" is ijongo's own
	Specialized bool   // it searches the subject's Specialized
}

// The names of arms that the figures refer to.
const (
	Default = "default"
	Random  = "random"
	Swarm   = "swarm"
)

// Arms are all ways to search. To measure another, add a row.
var Arms = []Arm{
	{Name: Default, About: "ijongo fuzz without flags"},
	{Name: Random, About: "random search of a cluster or of nodes", X: []string{"steer=off"}},
	{Name: "default-bare", About: "default, without the sidecars", Bare: true},
	{Name: "random-bare", About: "random, without the sidecars", X: []string{"steer=off"}, Bare: true},
	{Name: "aimed", About: "aimed at the functions of the bug report, or else at the fix", Aimed: true},
	{Name: "changed", About: "aimed at all that differs from the version without the bug", Changed: true},
	{Name: Swarm, About: "random search of a library", X: []string{"feedback=none"}},
	{Name: "edges", About: "a library, guided by code edges alone", X: []string{"feedback=edges"}},
	{Name: "simulator", About: "default, in the library's specialized simulator", Specialized: true},
	{Name: "simulator-swarm", About: "swarm, in the library's specialized simulator", X: []string{"feedback=none"}, Specialized: true},
	{Name: "gofuzz", About: "plain go test -fuzz", Engine: GoFuzz},
	{Name: "afl", About: "AFL++ with IJON and ijongo's mutator", Engine: AFL},
	{Name: "goal-election", About: "default, with -goal election", Goal: "election"},
	{Name: "goal-recovery", About: "default, with -goal recovery", Goal: "recovery"},
	{Name: "goal-membership", About: "default, with -goal membership", Goal: "membership"},
	{Name: "goal-replication", About: "default, with -goal replication", Goal: "replication"},
	{Name: "goal-reads", About: "default, with -goal reads", Goal: "reads"},
	{Name: "goal-protocol", About: "default, with -goal protocol", Goal: "protocol"},
}

// without begins the name of an arm that leaves out some mutators or rules, as in without-gaps-recipes.
const without = "without-"

// ArmNamed returns a row of [Arms], or an arm that leaves out some mutators.
func ArmNamed(name string) (Arm, error) {
	if list, ok := strings.CutPrefix(name, without); ok {
		return Arm{Name: name, About: "default, without these mutators or rules", X: []string{"without=" + strings.ReplaceAll(list, "-", ",")}}, nil
	}
	var names []string
	for _, a := range Arms {
		if a.Name == name {
			return a, nil
		}
		names = append(names, a.Name)
	}
	return Arm{}, fmt.Errorf("no arm %q (there are %s and %sMUTATOR)", name, strings.Join(names, ", "), without)
}

// Fits reports whether the subject has what the arm needs.
func (a *Arm) Fits(s *Subject) bool {
	if a.Specialized && s.Specialized == nil || a.Engine == GoFuzz && !s.Plain {
		return false
	}
	aims, changed := a.aim(s)
	return !a.Aimed && !a.Changed || len(aims) > 0 || changed != ""
}

// Searches returns what the arm searches of a subject that fits it.
func (a *Arm) Searches(s Subject) Subject {
	if a.Specialized {
		return *s.Specialized
	}
	return s
}

// aim returns the values of -aim and -changed.
func (a *Arm) aim(s *Subject) (aims []string, changed string) {
	switch {
	case a.Aimed && len(s.Aims) > 0:
		return slices.Clone(s.Aims), ""
	case a.Aimed || a.Changed:
		return nil, s.Changed
	}
	return nil, ""
}

// apply gives a search the flags of the arm that do not change the build.
func (a *Arm) apply(s *fuzzing.Search) error {
	s.Config.Goal, s.Given["-goal"] = a.Goal, a.Goal != ""
	if a.Engine == AFL {
		s.Engine = fuzzing.AFL
	}
	experiments := s.Experiments()
	for _, x := range a.X {
		name, value, _ := strings.Cut(x, "=")
		if err := experiments.Set(name, value); err != nil {
			return fmt.Errorf("arm %s: -x %s: %w", a.Name, x, err)
		}
		s.Given["-x "+name] = true
	}
	return nil
}
