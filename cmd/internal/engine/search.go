package engine

import (
	"cmp"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Searches says how an engine is searched.
type Searches interface {
	// Plan returns the search for some options, or an error if the engine has no such search.
	Plan(Options) (Plan, error)

	// MutantGoal returns the goal by which a search injects faults at the place of a mutant, or "" if it cannot.
	MutantGoal() string

	// SteeringNote says why a search that has made runs has injected no fault at a state, or returns "". Suggest is the
	// command that proposes annotations.
	SteeringNote(s *wire.Steering, suggest string) string
}

// Options are the flags that choose a search.
type Options struct {
	UsesAFL  bool
	AsBytes  bool // the user has named channels of feedback
	Feedback []string
	Steer    wire.SteerMode
	Without  string // the parts of the search to leave out, separated by commas
}

// A Plan says how a harness is searched.
type Plan struct {
	Feedback []string
	Steer    wire.SteerMode
	Notes    []string // for the user

	// RunsCorpus says that the inputs of earlier searches are run first. Otherwise the search goes on from them.
	RunsCorpus bool
}

// Mutating returns the plan of a search that changes bytes.
func (o Options) Mutating() Plan {
	p := Plan{Feedback: o.Feedback, Steer: wire.SteerOff, RunsCorpus: true}
	if o.Without != "" {
		p.Notes = []string{"-x without has no effect: it names parts of the search of a cluster or of nodes, and this harness has neither"}
	}
	return p
}

// Drawing returns the plan of a search that draws steps. No channel of feedback guides it.
func (o Options) Drawing() Plan {
	p := Plan{Steer: cmp.Or(o.Steer, wire.SteerOn)}
	if p.Steer == wire.SteerOff {
		p.Notes = []string{"the search is random"}
	}
	return p
}
