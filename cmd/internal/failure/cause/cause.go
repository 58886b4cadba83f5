package cause

import (
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Cause is what the failure of one scenario needs, such as "kill when role becomes Leader; with sync=off". A bug that
// can be reached in several ways has a Cause for each.
type Cause struct {
	Key      string             // of the failure
	Scenario *scenario.Scenario // as it was studied
	*Study                      // the rates from which the next three fields follow

	Moves    []Move           // the kinds of step that the failure needs, in order
	Settings scenario.Choices // the settings that it needs
	NoFault  bool             // the scenario also fails without any fault

	// Traits are the rare traits: what the failing runs do, and most passing runs do not. They are known after
	// [Evidence.Detail].
	Traits []trait.Shared

	Evidence
}

// Evidence is the runs and places by which an engine compares a cause with other failures.
type Evidence interface {
	// Detail measures what the other methods and [Finder.Ascribe] need to know.
	Detail(*lab.Lab) error

	// Accept records that a person has accepted the bug. Ascribing a run to it by mistake would hide another bug, so from
	// now on that takes more evidence.
	Accept()

	// Concerns reports whether a failure with a key can have this cause.
	Concerns(key string) bool

	// IsSame reports whether there is evidence that a later failure of the same harness is this bug.
	IsSame(later *Cause) bool

	// TakenBy reports whether a scenario that fails does so in this way.
	TakenBy(*lab.Lab, *scenario.Scenario) bool

	// Foreign returns the code that comes with this failure, and never with that of an accepted cause.
	Foreign(accepted *Cause) []trait.Sighting

	// Places returns the places in the code that the failure needs, as words that follow those of [Cause.String]. They
	// are no part of these, because scenarios store a cause, and places change with the code.
	Places() string

	// MainTraits returns the rare traits that a report lists.
	MainTraits() []trait.Shared
}

// Known reports whether the study has found a move that the failure needs, or that it needs no fault.
func (c *Cause) Known() bool { return len(c.Moves) > 0 || c.NoFault }

// General reports whether another run can be checked against the moves of c. It cannot if a move works only at certain
// times, because the times of one run mean nothing in another.
func (c *Cause) General() bool {
	return c.Known() && !slices.ContainsFunc(c.Moves, func(m Move) bool { return m.Timed })
}

// Better reports whether the scenario of c should replace that of another cause of the same bug.
func (c *Cause) Better(than *Cause) bool {
	const affordableSteps = 2 // that a clearly higher rate is worth
	steps, before := len(c.Scenario.Steps), len(than.Scenario.Steps)

	tellsLess := than.Known() && !c.Known() || than.General() && !c.General()
	tellsMore := c.Known() && !than.Known() && steps <= before
	failsMoreOften := lab.ClearlyBelow(than.Rate, c.Rate) && steps <= before+affordableSteps
	isHalfAsLong := steps < before && 2*steps <= before
	failsAsOften := than.Rate.AtMost(1, c.Rate)
	return !tellsLess && (tellsMore || failsMoreOften || isHalfAsLong && failsAsOften)
}

// The words of a cause. Scenarios store them, and needsIn reads them.
const (
	ThenWords  = ", then "
	atTimes    = " at certain times"
	noFault    = "no fault"
	andNoFault = ", and " + noFault
	withWords  = "; with "
)

// String returns what the failure needs, in words.
func (c *Cause) String() string {
	moves := ordered.Map(c.Moves, Move.String)
	text := strings.Join(moves, ThenWords)
	switch {
	case !c.Known():
		text = "not known"
	case c.NoFault && text == "":
		text = noFault
	case c.NoFault:
		text += andNoFault
	}
	if len(c.Settings) > 0 {
		text += withWords + c.Settings.String()
	}
	return text
}

// awaySuffix ends the key of a stall of nodes that comes while some of them stay away.
const awaySuffix = ", with nodes away"

// CheckOf returns a key without what says nothing about the bug. Only failures with the same result can be one bug.
func CheckOf(key string) string {
	// One leak may leave goroutines in several functions, and several operations may be stuck at one place.
	if check, _, _ := strings.Cut(key, ", "); check == wire.StoppedCheck || check == wire.ReturnedCheck {
		return check
	}
	return strings.TrimSuffix(key, awaySuffix)
}

// Faults returns the moves of c without its operations.
func (c *Cause) Faults() []Move {
	return ordered.Filter(c.Moves, func(m Move) bool { return m.Verb != scenario.Do })
}

func (c *Cause) HasMove(v scenario.Verb) bool {
	return slices.ContainsFunc(c.Moves, func(m Move) bool { return m.Verb == v })
}

// HasSameState reports whether two keys of one check name the same operation or function.
func HasSameState(a, b string) bool {
	return strings.TrimSuffix(a, awaySuffix) == strings.TrimSuffix(b, awaySuffix)
}
