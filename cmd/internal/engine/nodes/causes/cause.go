package causes

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Finder finds the causes of failures of nodes.
type Finder struct{}

// A finding is a cause with its evidence.
type finding struct {
	*cause.Cause

	failing []*run
	passing []trait.Run
	edges   map[trait.Trait]bool // the branches of the code that are no sign of another bug

	// The places in the code that the failure needs:
	loss     *cause.Loss // nil if it needs no lost write, or if that is not known
	lostFile string      // the file whose writes a power cut has to lose, or ""
	waits    []wait      // of its leaked or stuck goroutines

	isAccepted bool
	doubted    int // counts the runs that needed the moves of this cause, and other steps too
}

// own returns a cause that this package has found.
func own(c *cause.Cause) *finding { return c.Evidence.(*finding) }

// bySpecificity returns some causes with the most specific one first.
func bySpecificity(causes []*cause.Cause) []*finding {
	all := ordered.Map(causes, own)
	slices.SortStableFunc(all, ordered.By(func(c *finding) int { return -c.Specificity() - len(c.waits) }))
	return all
}

// Of varies the scenario at random. A move is needed if no failing run of the sample lacks it.
func (Finder) Of(l *lab.Lab, s *scenario.Scenario, key string, e cause.Effort) (*cause.Cause, error) {
	c := &finding{Cause: &cause.Cause{Key: key, Scenario: s, Study: new(cause.Study)}, edges: map[trait.Trait]bool{}}
	c.Evidence = c
	if e == cause.IfShort && len(s.Steps) > MostSteps {
		return c.Cause, nil
	}
	l.Doing = "comparing failing and passing runs"
	sample := SampleOf(l, s)
	c.failing, c.passing = sample.failing, sample.Passing
	c.Rate = lab.Rate{Hits: s.Fails, Runs: s.Seeds}
	if len(c.failing) == 0 {
		return c.Cause, l.Err()
	}

	// The phases of steps mean nothing in another scenario.
	var failing []trait.Run
	for _, r := range c.failing {
		r.Run = trait.OfDeeds(r.outcome.Played, phasesOf(r.outcome))
		failing = append(failing, r.Run)
	}
	c.Traits = slices.DeleteFunc(trait.ContrastNodes(failing, c.passing), trait.Shared.Common)
	for _, r := range slices.Concat(failing, c.passing) {
		c.allowEdges(r)
	}

	for _, step := range s.Steps {
		m, ok := moveOf(step)
		lacks := func(r *run) bool { return len(stepsOf(r.scenario, m)) == 0 }
		isListed := slices.ContainsFunc(c.Moves, func(other cause.Move) bool { return isMadeBy(other, step) })
		if ok && !isListed && !slices.ContainsFunc(c.failing, lacks) && !l.Fails(edit.Without(s, stepsOf(s, m)...)) {
			c.Moves = append(c.Moves, m)
		}
	}
	c.findPlaces(l)
	c.findWaits(sample.usualWaits)
	c.forgetWays()
	c.NoFault = len(c.Faults()) == 0
	return c.Cause, l.Err()
}

func phasesOf(o wire.Outcome) trait.Phases {
	return trait.Phases{FirstStep: -1, LastStep: -1, Stalls: stalls(o)}
}

// namesItsPlace reports whether the key has the code at fault, as that of a panic, a deadlock, a hang or a leak does.
func (c *finding) namesItsPlace() bool {
	return slices.ContainsFunc([]string{string(wire.Panic) + " ", wire.NodeDeadlockCheck, wire.NodeHangCheck, wire.StoppedCheck}, func(begin string) bool {
		return strings.HasPrefix(c.Key, begin)
	})
}

// isPlaced reports whether c has a place in the code. Many operations may lead there, so they do not count.
func (c *finding) isPlaced() bool { return c.namesItsPlace() || c.loss != nil || len(c.waits) > 0 }

// isOnlyItsPlace reports whether the place of c is the bug, whatever leads there: writes that are hardly ever synced,
// or goroutines that are leaked without any fault.
func (c *finding) isOnlyItsPlace() bool {
	return c.loss != nil && c.loss.IsHabit || c.leaks() && len(c.Faults()) == 0
}

// forgetWays removes the rare traits in the callers of the places of c, which differ from operation to operation. So do
// the traits of its waits, which are whole stacks.
func (c *finding) forgetWays() {
	var way []wire.Frame
	if c.loss != nil {
		way = c.loss.Place.CallersIn(c.loss.Calls)
	}
	for _, w := range c.waits {
		way = append(way, w.place.CallersIn(w.stack)...)
	}
	way = trait.Shorten(way)
	c.Traits = slices.DeleteFunc(c.Traits, func(t trait.Shared) bool {
		return t.IsIn(way) || t.Kind == trait.Wait && len(c.waits) > 0
	})
}

// telling returns the moves that tell c from other causes.
func (c *finding) telling() []cause.Move {
	if c.isPlaced() {
		return c.Faults()
	}
	return c.Moves
}

// hasBranches reports whether the failing runs of c take some rare edge.
func (c *finding) hasBranches() bool {
	return slices.ContainsFunc(c.Traits, func(t trait.Shared) bool { return t.Kind == trait.Site })
}

// hasFewTraits reports whether c has so few rare traits that another bug may well have them all.
func (c *finding) hasFewTraits() bool { return len(c.Traits) < 8 }

// State leaves the scenario as it is. The cause of nodes has places, which change with the code.
func (Finder) State(*scenario.Scenario, string) {}

// Stated returns the line "cause", which only a person writes.
func (Finder) Stated(s *scenario.Scenario) string { return s.Cause }

// Detail has nothing to add to what Of has measured.
func (*finding) Detail(*lab.Lab) error { return nil }

func (c *finding) Accept() { c.isAccepted = true }

// MainTraits returns one trait for each function, because there is one for each edge.
func (c *finding) MainTraits() []trait.Shared { return trait.OnePerFunction(c.Traits) }

// Places names the lost write and the waits, if they are in the system under test.
func (c *finding) Places() string {
	var text string
	if c.loss != nil && c.loss.Place.IsInSystem() {
		text = "; the lost write is made in " + c.loss.Place.String()
	}
	var waits []string
	for _, w := range c.waits {
		if w.place.IsInSystem() {
			waits = ordered.Add(waits, w.place.String())
		}
	}
	if len(waits) > 0 {
		text += "; goroutines wait in " + strings.Join(waits, " and in ")
	}
	return text
}
