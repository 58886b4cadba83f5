package causes

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/cause"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/trait"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Finder finds the causes of failures of clusters.
type Finder struct{}

// A finding is a cause with its evidence.
type finding struct {
	*cause.Cause

	same    func(wire.Outcome) bool // reports whether a run has the failure
	seeds   int                     // the number of runs for each rate
	failing []*run
	passing []trait.Run
	usual   map[trait.Trait]bool // the traits of these runs; nil until the cause is accepted

	// The places in the code that the failure needs:
	loss  *cause.Loss // nil if it needs no lost write, or if that is not known
	waits []string    // the positions of its stuck goroutines
}

// own returns a cause that this package has found.
func own(c *cause.Cause) *finding { return c.Evidence.(*finding) }

// bySpecificity returns some causes with the most specific one first.
func bySpecificity(causes []*cause.Cause) []*finding {
	all := ordered.Map(causes, own)
	slices.SortStableFunc(all, ordered.By(func(c *finding) int { return -c.Specificity() - len(c.waits) }))
	return all
}

// Each rate of a study is measured with so many seeds.
const (
	fewSeeds  = 8  // if the scenario fails with nearly all seeds
	manySeeds = 24 // otherwise
	mostSeeds = 72 // in a second study, if the scenario has at most fewSteps steps and the first was not conclusive
	fewSteps  = 4
)

func seedsFor(s *scenario.Scenario) int {
	const nearlyAll = 90 // percent
	if s.Seeds > 0 && 100*s.Fails >= nearlyAll*s.Seeds {
		return fewSeeds
	}
	return manySeeds
}

// seemsNeeded reports whether no run has failed without a step, but too few have failed with it to be sure.
func seemsNeeded(n cause.Need) bool {
	return n.Step >= 0 && n.With.Hits > 0 && n.PooledWithout.Any.Hits == 0 && !n.Needed
}

// Of does not study a scenario with more than [cause.MostSteps] steps.
func (Finder) Of(l *lab.Lab, s *scenario.Scenario, key string, e cause.Effort) (*cause.Cause, error) {
	seedLimit := mostSeeds
	if e == cause.Briefly {
		seedLimit = manySeeds
	}
	c, err := find(l, s, key, seedLimit)
	return c.Cause, err
}

// find runs the scenario without each of its steps and settings, and makes a cause of those that the failure needs.
func find(l *lab.Lab, s *scenario.Scenario, key string, seedLimit int) (*finding, error) {
	c := &finding{same: l.Same, seeds: seedsFor(s)}
	c.Cause = &cause.Cause{Key: key, Scenario: s, Study: &cause.Study{Failing: []*scenario.Scenario{s}}, Evidence: c}
	steps := edit.Acting(s)
	if len(steps) > cause.MostSteps {
		return c, nil
	}
	study, err := c.measurement(l).Measure(steps)
	if err == nil && c.seeds < seedLimit && len(steps) <= fewSteps && slices.ContainsFunc(study.Needs, seemsNeeded) {
		c.seeds = seedLimit
		study, err = c.measurement(l).Measure(steps)
	}
	if err != nil {
		return c, err
	}
	c.takeNeeds(study)

	// A simpler scenario with the same failure says better what the bug is.
	for _, simpler := range []*scenario.Scenario{c.withoutPause(l), c.withoutNeedless()} {
		if simpler == nil {
			continue
		}
		switch other, err := find(l, simpler, key, seedLimit); {
		case err != nil:
			return c, err
		case other.Known():
			if len(other.Failing) < leastRuns { // too few to find its rare traits
				other.Failing = append(other.Failing, c.Failing...)
			}
			return other, nil
		}
	}

	c.Moves = joinLate(s, c.Moves)
	c.testInstant(l)
	c.preferKills(l)
	return c, l.Err()
}

func (c *finding) measurement(l *lab.Lab) *cause.Measurement {
	m := cause.NewMeasurement(l, c.Scenario, lab.Rating, c.seeds)
	m.IsPooled, m.Timeout = true, c.Timeout
	return m
}

// takeNeeds sets the moves and the settings that a study has found to be needed.
func (c *finding) takeNeeds(study *cause.Study) {
	s := c.Scenario
	c.Study = study
	hasFaults := slices.ContainsFunc(s.Steps, edit.IsFault)
	failsHalfAsOftenWithout := c.Faultless.Hits > 0 && 2*c.Faultless.Hits >= c.Rate.Hits
	c.NoFault = !hasFaults || failsHalfAsOftenWithout && !c.NeedsFaults(s)

	for _, n := range c.Needs {
		switch {
		case !n.Needed:
		case n.Step < 0:
			c.Settings = append(c.Settings, n.Setting)
		case !endsFault(s.Steps[n.Step]):
			c.Moves = append(c.Moves, neededMove(s.Steps[n.Step], n))
		}
	}
}

// endsFault reports whether a step only does what a duration of an earlier fault could do. Such a step is no move.
func endsFault(s scenario.Step) bool { return s.Verb == scenario.Heal || s.Verb == scenario.Start }

// stateOf returns the trigger of a step without its machine and its count, which differ between the runs of one bug.
func stateOf(s scenario.Step) *scenario.Trigger {
	return &scenario.Trigger{State: s.When.State, Becomes: s.When.Becomes, Nth: 1}
}

func neededMove(s scenario.Step, n cause.Need) cause.Move {
	m := moveOf(s)
	m.Need = n
	if n.AtState {
		m.When, m.Delay, m.Within = stateOf(s), s.Delay, cause.LeastAway
	} else {
		m.Timed = n.Near || s.IsWindow()
	}
	return m
}

// withoutPause looks for a delay or a pause that only keeps a machine at a state until the next move comes. It returns
// the scenario with that move at the state, or nil. For example, "when saved: pause it" and "after 1s: kill it" become
// "when saved: kill it".
func (c *finding) withoutPause(l *lab.Lab) *scenario.Scenario {
	m := c.measurement(l)
	for i := 1; i < len(c.Moves); i++ {
		pause, next := c.Moves[i-1], c.Moves[i]
		pausesAtState := (pause.Verb == scenario.Delay || pause.Verb == scenario.Pause) && pause.When != nil
		canTakeItsPlace := next.When == nil && next.Verb != scenario.Delay
		if !pausesAtState || !canTakeItsPlace {
			continue
		}
		if direct := edit.Moved(c.Scenario, next.Need.Steps(), pause.Need.Steps()); m.Keeps(pause.Need, direct) {
			return direct
		}
	}
	return nil
}

// withoutNeedless returns the scenario without its needless faults, if some move seems not to need the state that its
// step waits for. Otherwise it returns nil. A needless fault can hide that need: if it keeps the clients away, the
// state lasts so long that the move works at any time.
func (c *finding) withoutNeedless() *scenario.Scenario {
	rest := edit.WithoutFunc(c.Scenario, func(i int, s scenario.Step) bool { return edit.IsFault(s) && !c.NeedsStep(i) })
	hasNeedless := len(edit.Acting(rest)) < len(edit.Acting(c.Scenario))
	ignoresItsState := func(m cause.Move) bool { return m.When == nil && edit.Triggered(rest.Steps[m.Need.Step]) }
	if hasNeedless && slices.ContainsFunc(c.Moves, ignoresItsState) {
		return rest
	}
	return nil
}

// testInstant measures whether the first move works only at its time. The times of later moves count from the first.
func (c *finding) testInstant(l *lab.Lab) {
	if len(c.Moves) == 0 || c.Moves[0].Timed {
		return
	}
	move := &c.Moves[0]
	if step := c.Scenario.Steps[move.Need.Step]; step.When == nil && step.Verb != scenario.Join {
		m := c.measurement(l)
		move.Timed = m.Lowers(m.Elsewhere(move.Need), move.Need)
	}
}

// preferKills makes each crash a kill, unless the failure is clearly less frequent then. The runs with the kill become
// the failing runs of c, so that what only a power cut or a stop does is no rare trait.
func (c *finding) preferKills(l *lab.Lab) {
	s := c.Scenario
	for i, move := range c.Moves {
		if !move.IsCrash() || move.Verb == scenario.Kill {
			continue
		}
		m, weaker := c.measurement(l), edit.Killed(s, move.Need.Steps()...)
		if m.Keeps(move.Need, weaker) {
			c.Moves[i].Verb, c.Failing, s = scenario.Kill, m.Failing, weaker
		}
	}
}

// The numbers of runs from which the rare traits come.
const (
	failingRuns = 5
	passingRuns = 8
	leastRuns   = 3 // with fewer of either kind, no trait counts as rare
)

// Detail finds how soon after its state each move has to come, the rare traits, and the places.
func (c *finding) Detail(l *lab.Lab) error {
	if !c.Known() || c.HasMove(scenario.PowerCut) {
		c.loss = provenLoss(l, c.Scenario)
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
		if r != nil && r.outcome.Ending == wire.OK {
			c.passing = append(c.passing, r.Run)
		}
	}
	c.Traits = c.rare(c.passing)
	c.waits = stuckWaits(c.failing)
	return l.Err()
}

// lateBy lists the times by which narrow makes a move late.
var lateBy = []time.Duration{25 * time.Millisecond, 5 * time.Millisecond, time.Millisecond}

// narrow sets move.Within to the least time in lateBy by which the move must not be late. It drops the delay of the
// move if the failure is as frequent without it.
func (c *finding) narrow(l *lab.Lab, move *cause.Move) {
	if move.When == nil {
		return
	}
	m := c.measurement(l)
	isRarerIfLate := func(by time.Duration) bool {
		late := edit.Delayed(c.Scenario, by, move.Need.Steps()...)
		return m.Lowers(m.Instead(move.Need, cause.ByTime, late), move.Need)
	}
	for _, late := range lateBy {
		if move.Verb != scenario.Delay && !isRarerIfLate(late) { // a delay exists only at its state
			break
		}
		move.Within = late
	}
	if move.Delay > 0 && !isRarerIfLate(-move.Delay) {
		move.Delay, move.Within = 0, move.Delay+move.Within
	}
}

// rare returns the traits that the failing runs share and that few of the passing runs have. It leaves out where a
// crash has interrupted a goroutine, because the states of the moves say that already.
func (c *finding) rare(passing []trait.Run) []trait.Shared {
	if len(c.failing) < leastRuns || len(passing) < leastRuns {
		return nil
	}
	var failing []trait.Run
	for _, r := range c.failing {
		failing = append(failing, r.Run)
	}
	return slices.DeleteFunc(trait.Contrast(failing, passing), func(t trait.Shared) bool { return t.Kind == trait.Stack || t.Common() })
}

// Places returns no words, because the diagnosis of a cluster has the places.
func (*finding) Places() string { return "" }

func (c *finding) MainTraits() []trait.Shared { return c.Traits }
