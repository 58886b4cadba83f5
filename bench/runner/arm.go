package runner

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/fuzzing"
)

// An Arm is a way to search: flags of ijongo fuzz.
type Arm struct {
	Name  string
	About string

	X    []string // NAME=VALUE, as for -x
	Goal string   // as for -goal

	Engine      Engine // "" is ijongo's own
	Specialized bool   // it searches the subject's Specialized
	Aimed       bool   // it searches the subject's Aimed
	Unfocused   bool   // and does so without its Goal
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
	{Name: Swarm, About: "random search of bytes", X: []string{"feedback=none"}},
	{Name: "edges", About: "a search of bytes, guided by code edges alone", X: []string{"feedback=edges"}},
	{Name: "simulator", About: "default, in the library's specialized simulator", Specialized: true},
	{Name: "simulator-swarm", About: "swarm, in the library's specialized simulator", X: []string{"feedback=none"}, Specialized: true},
	{Name: "gofuzz", About: "plain go test -fuzz", Engine: GoFuzz},
	{Name: "afl", About: "AFL++ with IJON and ijongo's mutator", Engine: AFL},
	{Name: "suspicion", About: "-goal with the suspicion about the bug", Aimed: true},
	{Name: "unfocused", About: "default, with the suspicion about the bug", Aimed: true, Unfocused: true},
	{Name: "goal-election", About: "default, with -goal election", Goal: "election"},
	{Name: "goal-recovery", About: "default, with -goal recovery", Goal: "recovery"},
	{Name: "goal-membership", About: "default, with -goal membership", Goal: "membership"},
	{Name: "goal-replication", About: "default, with -goal replication", Goal: "replication"},
	{Name: "goal-leadership", About: "default, with -goal leadership", Goal: "leadership"},
	{Name: "goal-reads", About: "default, with -goal reads", Goal: "reads"},
}

// without is in the name of an arm that leaves out some arms or rules, as in without-gaps-recipes. Another arm than
// the default comes before it, as in suspicion-without-restarts.
const without = "without-"

// ArmNamed returns a row of [Arms], or an arm that leaves out some mutators.
func ArmNamed(name string) (Arm, error) {
	if base, list, ok := strings.Cut(name, without); ok {
		a, err := ArmNamed(cmp.Or(strings.TrimSuffix(base, "-"), Default))
		a.Name, a.About = name, a.Name+", without these arms or rules"
		a.X = append(slices.Clip(a.X), "without="+strings.ReplaceAll(list, "-", ","))
		return a, err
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
	return (!a.Specialized || s.Specialized != nil) && (!a.Aimed || s.Aimed != nil) && (a.Engine != GoFuzz || s.Plain)
}

// Searches returns what the arm searches of a subject that fits it.
func (a *Arm) Searches(s Subject) Subject {
	switch {
	case a.Specialized:
		return *s.Specialized
	case a.Aimed:
		return *s.Aimed
	case s.Shared != nil:
		return *s.Shared
	}
	return s
}

// apply gives a search the flags of the arm that do not change the build.
func (a *Arm) apply(s *fuzzing.Search, subject *Subject) error {
	s.Config.Goal = a.Goal
	if a.Aimed && !a.Unfocused {
		s.Config.Goal = subject.Goal
	}
	s.Given["-goal"] = s.Config.Goal != ""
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
