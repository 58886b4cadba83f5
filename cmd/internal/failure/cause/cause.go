package cause

import (
	"context"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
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

	// Traits are the rare traits: what the failing runs do, and most passing runs do not. [Cause.Detail] sets them,
	// and the runs that they come from.
	Traits  []trait.Shared
	failing []*run
	passing []trait.Run

	// The places in the code that the failure needs.
	loss  *loss  // nil if it needs no lost write, or if that is not known
	waits []wait // of its leaked or stuck goroutines

	same  func(wire.Outcome) bool // reports whether a run has the failure
	seeds int                     // the number of runs for each rate
	usual map[trait.Trait]bool    // the traits of the runs above; nil until [Cause.Accept]

	// Of nodes:
	lostFile string               // the file whose writes a power cut has to lose, or ""
	edges    map[trait.Trait]bool // the branches of the code that are no sign of another bug
	doubted  int                  // counts the runs that needed the moves of this cause, and other steps too
}

// A method is how the causes of one engine are found and compared. Those of clusters are in the files cluster*.go, and
// those of nodes in nodes*.go.
type method interface {
	of(l *lab.Lab, s *scenario.Scenario, key string, seedLimit int) (*Cause, error)
	detail(l *lab.Lab, c *Cause) error
	same(a, b *Cause) bool
	takes(l *lab.Lab, c *Cause, s *scenario.Scenario) bool
	ascribe(ctx, spare context.Context, h repro.Harness, l *lab.Lab, causes []*Cause, s *scenario.Scenario) (Ascription, error)
}

type (
	ofClusters struct{}
	ofNodes    struct{}
)

func methodFor(s *scenario.Scenario) method {
	if engine.OfScenario(s).Servers {
		return ofClusters{}
	}
	return ofNodes{}
}

// Of returns the cause of a scenario that fails with a key. It does not study a cluster's scenario with more than
// [MostSteps] steps, whose cause is then not [Cause.Known]. With an error, Of returns what is known by then.
func Of(l *lab.Lab, s *scenario.Scenario, key string) (*Cause, error) {
	return methodFor(s).of(l, s, key, mostSeeds)
}

// Briefly is like [Of], but does not try further seeds for a rare failure, and so finds its cause less often.
func Briefly(l *lab.Lab, s *scenario.Scenario, key string) (*Cause, error) {
	return methodFor(s).of(l, s, key, manySeeds)
}

// Detail measures what [Same] and [Ascribe] need to know of a cause.
func (c *Cause) Detail(l *lab.Lab) error { return methodFor(c.Scenario).detail(l, c) }

// Same reports whether there is evidence that a failure a and a later failure b are one bug, by the rules in the
// package's documentation. [Cause.Detail] must have been called for both.
func Same(a, b *Cause) bool {
	loseOtherWrites := a.loss != nil && b.loss != nil && !a.loss.isLike(b.loss)
	return a.Concerns(b.Key) && !loseOtherWrites && methodFor(a.Scenario).same(a, b)
}

// TakenBy reports whether a scenario that fails does so in the way of c.
func (c *Cause) TakenBy(l *lab.Lab, s *scenario.Scenario) bool { return methodFor(s).takes(l, c, s) }

// Known reports whether the study has found a move that the failure needs, or that it needs no fault.
func (c *Cause) Known() bool { return len(c.Moves) > 0 || c.NoFault }

// general reports whether another run can be checked against the moves of c. It cannot if a move works only at certain
// times, because the times of one run mean nothing in another.
func (c *Cause) general() bool {
	return c.Known() && !slices.ContainsFunc(c.Moves, func(m Move) bool { return m.timed })
}

// Better reports whether the scenario of c should replace that of another cause of the same bug.
func (c *Cause) Better(than *Cause) bool {
	const affordableSteps = 2 // that a clearly higher rate is worth
	steps, before := len(c.Scenario.Steps), len(than.Scenario.Steps)

	tellsLess := than.Known() && !c.Known() || than.general() && !c.general()
	tellsMore := c.Known() && !than.Known() && steps <= before
	failsMoreOften := lab.ClearlyBelow(than.Rate, c.Rate) && steps <= before+affordableSteps
	isHalfAsLong := steps < before && 2*steps <= before
	failsAsOften := than.Rate.AtMost(1, c.Rate)
	return !tellsLess && (tellsMore || failsMoreOften || isHalfAsLong && failsAsOften)
}

// The words of a cause. Scenarios store them, and needsIn reads them.
const (
	thenWords  = ", then "
	atTimes    = " at certain times"
	noFault    = "no fault"
	andNoFault = ", and " + noFault
	withWords  = "; with "
)

// String returns what the failure needs, in words.
func (c *Cause) String() string {
	moves := ordered.Map(c.Moves, Move.String)
	text := strings.Join(moves, thenWords)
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

// Places returns the places in the system under test that a failure of nodes needs, as words that follow those of
// [Cause.String]. They are no part of these, because scenarios store a cause, and places change with the code.
func (c *Cause) Places() string {
	if engine.OfScenario(c.Scenario).Servers { // their diagnosis has the places
		return ""
	}
	var text string
	if c.loss != nil && c.loss.place.isInSystem() {
		text = "; the lost write is made in " + c.loss.place.String()
	}
	var waits []string
	for _, w := range c.waits {
		if w.place.isInSystem() {
			waits = ordered.Add(waits, w.place.String())
		}
	}
	if len(waits) > 0 {
		text += "; goroutines wait in " + strings.Join(waits, " and in ")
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

// Concerns reports whether a failure with a key can have the cause c.
func (c *Cause) Concerns(key string) bool {
	if engine.OfScenario(c.Scenario).Servers { // the user may have named a check like one of nodes
		return hasSameState(key, c.Key)
	}
	return CheckOf(key) == CheckOf(c.Key)
}
