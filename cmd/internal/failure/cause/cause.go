package cause

import (
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/engine"
	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Cause is what one failing scenario needs. A bug that can be reached in several ways has a Cause for each.
type Cause struct {
	Key      string
	Scenario *scenario.Scenario // as it was studied
	*Study

	Moves    []Move // in order
	Settings scenario.Choices
	NoFault  bool           // the scenario also fails without any fault
	Traits   []trait.Shared // the rare traits; set by Detail

	same    func(wire.Outcome) bool
	seeds   int
	failing []*run
	passing []trait.Run
	usual   map[trait.Trait]bool // the traits of the cause's own runs and of passing runs; set by Accept

	// Of nodes:
	lostFile string               // the file whose writes a power cut has to lose, or ""
	edges    map[trait.Trait]bool // those that are no sign of another bug
	doubted  int                  // the runs that have needed the moves of this cause, and others too
}

// Known reports whether any need of the failure is known, or that it needs no fault.
func (c *Cause) Known() bool { return len(c.Moves) > 0 || c.NoFault }

// general reports whether the needs of c are known well enough to check another run against them.
func (c *Cause) general() bool {
	return c.Known() && !slices.ContainsFunc(c.Moves, func(m Move) bool { return m.timed })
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
	var moves []string
	for _, m := range c.Moves {
		moves = append(moves, m.String())
	}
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

// awaySuffix ends the key of a stall of nodes that comes while some of them stay away.
const awaySuffix = ", with nodes away"

// CheckOf returns a key without what says nothing about the bug. Only failures with the same result can be one bug.
func CheckOf(key string) string { return strings.TrimSuffix(key, awaySuffix) }

// Concerns reports whether a failure with a key can have the cause c.
func (c *Cause) Concerns(key string) bool { return CheckOf(key) == CheckOf(c.Key) }

// The seeds of a study. Few are enough if nearly all fail.
const (
	fewSeeds  = 8
	manySeeds = 24
	mostSeeds = 72 // for a short scenario, if a step seems to be needed
	fewSteps  = 4
)

func seedsFor(s *scenario.Scenario) int {
	if s.Seeds > 0 && 10*s.Fails >= 9*s.Seeds {
		return fewSeeds
	}
	return manySeeds
}

// seemsNeeded reports whether a step looks needed, but too few runs have failed to show it.
func seemsNeeded(n Need) bool {
	return n.Step >= 0 && n.With.Hits > 0 && n.without.any.Hits == 0 && !n.Needed
}

// Of returns the cause of a scenario that fails with a key.
// The needs of a scenario with more than [MostSteps] steps are not known. With an error, Of returns what is known by then.
func Of(l *lab.Lab, s *scenario.Scenario, key string) (*Cause, error) {
	return of(l, s, key, mostSeeds)
}

// Briefly is like [Of], but makes a quarter of the runs for a rare failure, and so finds its cause less
// often.
func Briefly(l *lab.Lab, s *scenario.Scenario, key string) (*Cause, error) {
	return of(l, s, key, manySeeds)
}

func of(l *lab.Lab, s *scenario.Scenario, key string, seedLimit int) (*Cause, error) {
	if !engine.OfScenario(s).Servers {
		return ofNodes(l, s, key)
	}
	c := &Cause{Key: key, Scenario: s, Study: &Study{Failing: []*scenario.Scenario{s}}, same: l.Same, seeds: seedsFor(s)}
	if count(s.Steps, edit.Acts) > MostSteps {
		return c, nil
	}
	study, err := c.measurement(l).study(edit.Acting(s))
	if err == nil && c.seeds < seedLimit && count(s.Steps, edit.Acts) <= fewSteps && slices.ContainsFunc(study.Needs, seemsNeeded) {
		c.seeds = seedLimit
		study, err = c.measurement(l).study(edit.Acting(s))
	}
	if err != nil {
		return c, err
	}
	c.Study = study
	c.NoFault = !slices.ContainsFunc(s.Steps, edit.IsFault) || 2*c.Faultless.Hits >= max(c.Rate.Hits, 1) && !c.NeedsFaults(s)
	for _, n := range c.Needs {
		switch {
		case !n.Needed:
		case n.Step < 0:
			c.Settings = append(c.Settings, n.Setting)
		case s.Steps[n.Step].Verb != scenario.Heal && s.Steps[n.Step].Verb != scenario.Start: // a duration does the same
			c.Moves = append(c.Moves, neededMove(s.Steps[n.Step], n))
		}
	}
	m := c.measurement(l)
	for _, simpler := range []*scenario.Scenario{c.withoutHold(m), c.withoutNeedless()} {
		if simpler == nil {
			continue
		}
		switch other, err := of(l, simpler, key, seedLimit); {
		case err != nil:
			return c, err
		case other.Known():
			other.inherit(c)
			return other, nil
		}
	}
	c.Moves = joinLate(s, c.Moves)
	c.testInstant(l)
	c.preferKills(l)
	return c, l.Err()
}

func (c *Cause) measurement(l *lab.Lab) *measurement {
	m := newMeasurement(l, c.Scenario, lab.Rating, c.seeds)
	m.pooled, m.timeout = true, c.timeout
	return m
}

// inherit copies the failing runs of the cause of which c is a simpler form, if c has too few.
func (c *Cause) inherit(from *Cause) {
	if len(c.Failing) < leastRuns {
		c.Failing = append(c.Failing, from.Failing...)
	}
}

// withoutHold looks for a delay or pause that only holds a machine at a state until the next move comes. It
// returns the scenario with that move in its place, or nil.
func (c *Cause) withoutHold(m *measurement) *scenario.Scenario {
	for i := 1; i < len(c.Moves); i++ {
		hold, next := c.Moves[i-1], c.Moves[i]
		if hold.Verb != scenario.Delay && hold.Verb != scenario.Pause || hold.When == nil || next.When != nil || next.Verb == scenario.Delay {
			continue
		}
		if direct := edit.Moved(c.Scenario, next.need.Steps(), hold.need.Steps()); m.keeps(hold.need, direct) {
			return direct
		}
	}
	return nil
}

// withoutNeedless returns the scenario without its needless faults if some move seems not to need its state,
// and otherwise nil. A needless fault may make the state last longer, for example by keeping the clients
// away.
func (c *Cause) withoutNeedless() *scenario.Scenario {
	needless := func(i int, s scenario.Step) bool {
		return edit.IsFault(s) && !c.NeedsStep(i)
	}
	rest := edit.WithoutFunc(c.Scenario, needless)
	if count(rest.Steps, edit.Acts) == count(c.Scenario.Steps, edit.Acts) ||
		!slices.ContainsFunc(c.Moves, func(m Move) bool { return m.When == nil && edit.Triggered(rest.Steps[m.need.Step]) }) {
		return nil
	}
	return rest
}

func neededMove(s scenario.Step, n Need) Move {
	m := moveOf(s)
	m.need = n
	if n.AtState {
		m.When = &scenario.Trigger{State: s.When.State, Becomes: s.When.Becomes, Nth: 1}
		m.Delay, m.Within = s.Delay, leastAway
	} else {
		m.timed = n.Near || s.When.Window()
	}
	return m
}

// preferKills makes each crash a kill, unless the failure is clearly less frequent then. The runs with the
// kill become the failing ones: they lack what only the other crash does.
func (c *Cause) preferKills(l *lab.Lab) {
	s := c.Scenario
	for i, move := range c.Moves {
		if !move.isCrash() || move.Verb == scenario.Kill {
			continue
		}
		m, weaker := c.measurement(l), edit.Killed(s, move.need.Steps()...)
		if m.keeps(move.need, weaker) {
			c.Moves[i].Verb, c.Failing, s = scenario.Kill, m.Failing, weaker
		}
	}
}

// How many runs of a cause are compared with others.
const (
	failingRuns = 5
	passingRuns = 8
)

// Detail measures what [Same] and [Ascribe] need to know of a cause.
func (c *Cause) Detail(l *lab.Lab) error {
	if !engine.OfScenario(c.Scenario).Servers { // their study has done that
		return nil
	}
	for i := range c.Moves {
		c.narrow(l, &c.Moves[i])
	}
	for _, s := range lab.Spread(c.Failing, failingRuns) {
		r, err := census(l, s)
		if err != nil {
			return err
		}
		if r != nil && c.same(r.outcome) { // recording may have changed the run
			c.failing = append(c.failing, r)
		}
	}
	for _, s := range lab.Spread(c.Passing, passingRuns) {
		r, err := census(l, s)
		if err != nil {
			return err
		}
		if r != nil && r.outcome.Fault == wire.OK {
			c.passing = append(c.passing, r.Run)
		}
	}
	c.Traits = c.rare(c.passing)
	return nil
}

// testInstant measures whether the instant of the first move matters. The times of later moves count from the
// first.
func (c *Cause) testInstant(l *lab.Lab) {
	if len(c.Moves) == 0 || c.Moves[0].timed {
		return
	}
	move := &c.Moves[0]
	if step := c.Scenario.Steps[move.need.Step]; step.When != nil || step.Verb == scenario.Join {
		return
	}
	m := c.measurement(l)
	move.timed = m.lowers(m.elsewhere(move.need), move.need)
}

// lateBy lists the times by which narrow makes a move late.
var lateBy = []time.Duration{25 * time.Millisecond, 5 * time.Millisecond, time.Millisecond}

// narrow finds how soon after its state a move has to come.
func (c *Cause) narrow(l *lab.Lab, move *Move) {
	if move.When == nil {
		return
	}
	m := c.measurement(l)
	for _, late := range lateBy {
		if move.Verb != scenario.Delay && !m.lowers(m.instead(move.need, byTime, edit.Delayed(c.Scenario, late, move.need.Steps()...)), move.need) {
			break
		}
		move.Within = late
	}
	if move.Delay > 0 && !m.lowers(m.instead(move.need, byTime, edit.Delayed(c.Scenario, -move.Delay, move.need.Steps()...)), move.need) {
		move.Delay, move.Within = 0, move.Delay+move.Within
	}
}

// leastRuns is how many failing and passing runs it takes to call a trait rare.
const leastRuns = 3

// rare returns the traits that the failing runs share and that at least three in four of the passing runs
// lack. It leaves out where a crash has interrupted a goroutine, because the states of the moves say that
// already.
func (c *Cause) rare(passing []trait.Run) []trait.Shared {
	if len(c.failing) < leastRuns || len(passing) < leastRuns {
		return nil
	}
	var failing []trait.Run
	for _, r := range c.failing {
		failing = append(failing, r.Run)
	}
	return slices.DeleteFunc(trait.Contrast(failing, passing), func(t trait.Shared) bool {
		return t.Kind == trait.Stack || 4*t.Passing > t.OfPassing
	})
}

// Better reports whether the scenario of c is clearly better than the scenario of another cause of the same
// bug. It is if it fails more often and is hardly longer, or if it has at most half the steps and fails as
// often. A scenario that tells less about the cause is never better.
func (c *Cause) Better(than *Cause) bool {
	steps, before := len(c.Scenario.Steps), len(than.Scenario.Steps)
	if than.Known() && !c.Known() || than.general() && !c.general() {
		return false
	}
	return c.Known() && !than.Known() && steps <= before ||
		lab.ClearlyBelow(than.Rate, c.Rate) && steps <= before+2 ||
		steps < before && 2*steps <= before && c.Rate.Hits*than.Rate.Runs >= than.Rate.Hits*c.Rate.Runs
}
