package cause

import (
	"context"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A Finder finds the causes of the failures of one engine.
type Finder interface {
	// Of returns the cause of a scenario that fails with a key. With an error, it returns what is known by then.
	Of(l *lab.Lab, s *scenario.Scenario, key string, e Effort) (*Cause, error)

	// Ascribe finds which of some detailed causes explains a scenario with the failure of a lab. It makes further tests of
	// a run that has shown enough, but only until spare ends.
	Ascribe(ctx, spare context.Context, h repro.Harness, l *lab.Lab, causes []*Cause, s *scenario.Scenario) (Ascription, error)

	// Reaches reports whether the run of a scenario reaches some code.
	Reaches(*lab.Lab, *scenario.Scenario, trait.Sighting) (bool, error)

	// State writes the words of a cause into its scenario, if that is how a person accepts it.
	State(s *scenario.Scenario, words string)

	// Stated returns what a scenario says that its failure needs, in the words of [Cause.String], or "".
	Stated(*scenario.Scenario) string
}

// An Effort says how hard a [Finder] tries.
type Effort int

const (
	Thoroughly Effort = iota
	Briefly           // no further seeds are tried for a rare failure, so its cause is found less often
	IfShort           // the cause of a long scenario is not [Cause.Known], because the caller would rather shrink it
)
