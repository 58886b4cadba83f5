package cause

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Ascription says which cause a failing run has. It is empty if the run does not end in order.
type Ascription struct {
	Cause *Cause

	// The other fields are set if the run has none of the causes.
	Rest    *scenario.Scenario // a scenario that still fails; unless Foreign is set, it lacks the moves of the causes
	Foreign []trait.Sighting   // the run needs the moves of an accepted cause, which never reaches this code

	// Place is where the failure of Rest loses a write or leaves a goroutine, if none of the causes does so there.
	Place string

	// Leak is set if the run leaks goroutines of the causes, and another one. Rest still leaks that one, and may have
	// another key than the run.
	Leak *Leak
}

// A Leak is a leaked goroutine that no cause explains, in a run that also leaks those of some cause.
type Leak struct {
	Outcome wire.Outcome // of a run that leaks it

	// IsIn reports whether a scenario has the failure of a lab, and leaks the goroutine.
	IsIn func(*lab.Lab, *scenario.Scenario) bool
}

// Specificity scores c. The higher the score, the fewer runs make the moves of c by chance.
func (c *Cause) Specificity() int {
	return len(c.Moves) + len(c.Settings) + 2*ordered.Count(c.Moves, func(m Move) bool { return m.When != nil })
}

// Telling returns the sighting that says most to a reader: the earliest line of output, or else the earliest
// sighting.
func Telling(code []trait.Sighting) trait.Sighting {
	silent := func(s trait.Sighting) int {
		if s.Kind == trait.Log {
			return 0
		}
		return 1
	}
	return slices.MinFunc(code, func(a, b trait.Sighting) int { return cmp.Or(silent(a)-silent(b), cmp.Compare(a.At, b.At)) })
}
