package cause

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"time"

	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// MostSteps is how many steps [Measure] removes, the last ones of a scenario. Waits do not count.
const MostSteps = 12

// A Study is what variations of a failing scenario have shown.
type Study struct {
	Rate      repro.Rate // how often the scenario fails with other seeds
	Faultless repro.Rate // how often it fails with the same seeds and no faults
	Needs     []Need     // the steps that act, in order, and then the settings
	Skipped   int        // steps that act and are not among Needs; see [MostSteps]

	// Others counts the runs of the whole scenario that have failed in another way, by their keys.
	Others map[string]int

	// The inputs of the runs made. The first failing one is the scenario, if it fails. The passing
	// ones begin with the nearest: other seeds, then steps at other times, then without a step.
	Failing, Passing [][]byte

	timeout time.Duration // how long a variation waits for a trigger; 0 is the scenario's timeout
}

// A Need compares runs with and without a step or a setting.
type Need struct {
	Step    int             // an index into the scenario's steps, or -1
	Setting scenario.Choice // if Step is -1

	// Repeats are the later steps that make the same move at the same state, if each is another chance
	// of the failure: it needs none of them in particular. They are varied together with Step.
	Repeats []int

	// With is the rate to which Without and Elsewhere are compared. It is the rate of the study, unless that
	// is too low for a comparison. In that case Near is set, and all three rates come from runs that keep the
	// scenario's own seed up to this step and have other seeds from there on.
	With repro.Rate
	Near bool

	Without repro.Rate // it has no runs if the scenario does not apply without the step or setting
	Needed  bool       // Without is clearly below With

	// Elsewhere is the rate when the step acts 0.1 to 2 seconds after its state. It is measured only for a
	// needed step that waits for a state, and not for a delay, which exists only at its state.
	Elsewhere repro.Rate
	AtState   bool // the step is needed, and Elsewhere is clearly below With or it is a delay

	with, without rates
}

// Steps returns the step of a need and its repeats.
func (n Need) Steps() []int {
	if n.Step < 0 {
		return nil
	}
	return append([]int{n.Step}, n.Repeats...)
}

// NeedsStep reports whether the failure needs step i, or one of those that it repeats.
func (st *Study) NeedsStep(i int) bool {
	return slices.ContainsFunc(st.Needs, func(n Need) bool { return n.Needed && slices.Contains(n.Steps(), i) })
}

// NeedsFaults reports whether the failure is clearly less frequent without faults, or needs a certain fault.
// A false result does not show that the failure needs no fault; only Faultless.Hits does.
func (st *Study) NeedsFaults(s *scenario.Scenario) bool {
	return ClearlyBelow(st.Faultless, st.Rate) || slices.ContainsFunc(st.Needs, func(n Need) bool {
		return n.Needed && n.Step >= 0 && IsFault(s.Steps[n.Step])
	})
}

// Measure runs variations of a scenario, each with the given number of seeds. same reports whether a run has
// the failure. A difference needs at least 8 seeds to be clear.
func Measure(ctx context.Context, h repro.Harness, s *scenario.Scenario, same func(wire.Outcome) bool, seeds int) (*Study, error) {
	steps := Acting(s)
	return MeasureSteps(ctx, h, s, same, seeds, steps[max(0, len(steps)-MostSteps):])
}

// Acting returns the indexes of the steps that act.
func Acting(s *scenario.Scenario) (steps []int) {
	for i, step := range s.Steps {
		if acts(step) {
			steps = append(steps, i)
		}
	}
	return steps
}

// MeasureSteps is like [Measure], but removes only the given steps, which must act and be in order.
func MeasureSteps(ctx context.Context, h repro.Harness, s *scenario.Scenario, same func(wire.Outcome) bool, seeds int, steps []int) (*Study, error) {
	return newMeasurement(ctx, h, s, same, seeds).study(steps)
}

// When a needed step is removed, a later trigger often never comes, and waiting for it costs more than the
// rest of the run. So a variation waits only patience times as long as the steps of a failing run have taken.
const (
	patience     = 4
	leastTimeout = 4 * time.Second
)

// lastWait returns until when a run has waited for its steps, of which it has the given number. A run may
// fail while it waits.
func lastWait(p *wire.Played, steps int) time.Duration {
	switch {
	case p == nil || steps == 0:
		return 0
	case len(p.Acted) < steps:
		return time.Duration(p.Digest.Length)
	}
	return slices.Max(p.Acted)
}

func (m *measurement) study(steps []int) (*Study, error) {
	s := m.scenario
	m.Skipped = len(Acting(s)) - len(steps)
	m.rate(bySeed, 1, func(int) *scenario.Scenario { return s }, len(s.Steps))
	m.base = m.rate(bySeed, m.seeds, m.fresh(s), len(s.Steps))
	m.Rate, m.Others = m.base.own, maps.Clone(m.others)
	if enough := max(leastTimeout, patience*m.latest); m.Rate.Hits > 0 && enough < cmp.Or(s.Timeout, scenario.DefaultTimeout) {
		m.timeout = enough
	}
	for _, i := range steps {
		m.Needs = append(m.Needs, m.step(i))
	}
	m.joinRepeats()
	for _, setting := range m.changed {
		m.Needs = append(m.Needs, m.setting(setting))
	}
	m.Faultless = m.faultless()
	if m.err != nil {
		return nil, m.err
	}
	m.Passing = slices.Concat(m.passing[:]...)
	return &m.Study, nil
}

// joinRepeats makes one need of steps that repeat each other, if they are needed only together.
func (m *measurement) joinRepeats() {
	for i := 0; i < len(m.Needs); i++ {
		first := m.Needs[i].Step
		alike := func(n Need) bool { return repeats(m.scenario.Steps[n.Step], m.scenario.Steps[first]) }
		group := slices.DeleteFunc(slices.Clone(m.Needs), func(n Need) bool { return !alike(n) })
		if len(group) == 1 || group[0].Step != first || slices.ContainsFunc(group, func(n Need) bool { return n.Needed }) {
			continue
		}
		var later []int
		for _, n := range group[1:] {
			later = append(later, n.Step)
		}
		if all := m.step(first, later...); all.Needed {
			m.Needs = slices.Insert(slices.DeleteFunc(m.Needs, alike), i, all)
		}
	}
}

// A distance is how much a variation differs from its scenario.
type distance int

const (
	bySeed distance = iota
	byTime
	byStep
	byAll // also a run in which a trigger never came
)

// A measurement is the state of one call of Measure. After an error it makes no more runs.
type measurement struct {
	Study
	ctx      context.Context
	runner   repro.Runner
	scenario *scenario.Scenario
	same     func(wire.Outcome) bool
	seeds    int
	pooled   bool          // see rates.below
	base     rates         // the rates of the unchanged scenario
	latest   time.Duration // the latest time until which a failing run has waited for a step
	passing  [byAll + 1][][]byte
	others   map[string]int
	changed  scenario.Choices // the settings of the scenario that do not have their first value
	err      error
}

func newMeasurement(ctx context.Context, r repro.Runner, s *scenario.Scenario, same func(wire.Outcome) bool, seeds int) *measurement {
	return &measurement{ctx: ctx, runner: r, scenario: s, same: same, seeds: seeds, changed: s.Set, others: map[string]int{}}
}

// A series returns the scenario of its nth run.
type series func(n int) *scenario.Scenario

// withTimeout returns the series with a timeout for triggers, unless that is 0.
func (of series) withTimeout(timeout time.Duration) series {
	return func(n int) *scenario.Scenario {
		c := *of(n)
		c.Timeout = cmp.Or(timeout, c.Timeout)
		return &c
	}
}

// fresh returns the runs of s with other seeds.
func (m *measurement) fresh(s *scenario.Scenario) series {
	return func(n int) *scenario.Scenario { return withSeed(s, n) }
}

func (m *measurement) step(i int, repeats ...int) Need {
	s, n := m.scenario, Need{Step: i, Repeats: repeats, with: m.base}
	if once := (rates{repro.Rate{Hits: 1, Runs: m.seeds}, repro.Rate{Hits: 1, Runs: m.seeds}}); !m.lowers(once, n) {
		near := Need{Step: i, Repeats: repeats, Near: true}
		near.with = m.instead(near, bySeed, s)
		if near.with.own.Hits > n.with.own.Hits {
			n = near
		}
	}
	n.without = m.instead(n, byStep, Without(s, func(j int, _ scenario.Step) bool { return slices.Contains(n.Steps(), j) }))
	n.With, n.Without, n.Needed = n.with.own, n.without.own, m.lowers(n.without, n)
	if !n.Needed || !triggered(s.Steps[i]) {
		return n
	}
	n.AtState = s.Steps[i].Verb == scenario.Delay
	if !n.AtState {
		elsewhere := m.elsewhere(n)
		n.Elsewhere, n.AtState = elsewhere.own, m.lowers(elsewhere, n)
	}
	return n
}

// lowers reports whether a variation of a need has made the failure clearly less frequent.
func (m *measurement) lowers(t rates, n Need) bool { return t.below(n.with, m.pooled) }

// keeps reports whether the scenario still fails with a variation of a need, and not clearly less often.
func (m *measurement) keeps(n Need, s *scenario.Scenario) bool {
	t := m.instead(n, bySeed, s)
	return t.own.Hits > 0 && !m.lowers(t, n)
}

// elsewhere measures the step of a need at later times.
func (m *measurement) elsewhere(n Need) rates {
	return m.rate(byTime, m.seeds, func(run int) *scenario.Scenario { return n.vary(n.delayed(m.scenario, away(run)), run) }, n.Step+1)
}

// instead measures s, a variation of the scenario at the step of n.
func (m *measurement) instead(n Need, d distance, s *scenario.Scenario) rates {
	return m.rate(d, m.seeds, func(run int) *scenario.Scenario { return n.vary(s, run) }, n.Step+1)
}

func (m *measurement) setting(c scenario.Choice) Need {
	rest := m.scenario.Clone()
	rest.Set = m.changed.Without(c.Name)
	n, t := Need{Step: -1, Setting: c, With: m.Rate, with: m.base}, m.rate(byStep, m.seeds, m.fresh(rest), 0)
	n.Without, n.Needed = t.own, m.lowers(t, n)
	return n
}

// faultless measures the scenario without its faults, unless those runs have been made.
func (m *measurement) faultless() repro.Rate {
	s := m.scenario
	first := slices.IndexFunc(s.Steps, IsFault)
	if first < 0 {
		return m.Rate
	}
	if !slices.ContainsFunc(s.Steps[first+1:], IsFault) {
		if i := slices.IndexFunc(m.Needs, func(n Need) bool { return n.Step == first && !n.Near }); i >= 0 {
			return m.Needs[i].Without
		}
	}
	rest := Without(s, func(_ int, step scenario.Step) bool { return IsFault(step) })
	return m.rate(byAll, m.seeds, m.fresh(rest), first+1).own
}

// rate makes the first runs of a series, counts their failures and keeps their inputs. Snapshots are taken at
// the steps that the runs share.
func (m *measurement) rate(d distance, runs int, of series, shared int) (t rates) {
	if m.err != nil {
		return t
	}
	for o, err := range branches(m.ctx, m.runner, runs, of.withTimeout(m.timeout), shared) {
		switch {
		case err != nil:
			m.err = err
			return t
		case o.Played != nil && o.Played.Refused != nil:
			return rates{}
		case m.same(o):
			t.own.Hits++
			m.Failing = append(m.Failing, o.Input)
			m.latest = max(m.latest, lastWait(o.Played, len(m.scenario.Steps)))
		case o.Fault != wire.OK:
			m.others[o.Key]++
		case o.Played != nil && o.Played.Missed != nil:
			m.passing[byAll] = append(m.passing[byAll], o.Input)
		default:
			m.passing[d] = append(m.passing[d], o.Input)
		}
		if d == bySeed && o.Played != nil && o.Played.Settings != nil {
			m.changed = repro.ChangedSettings(o.Played)
		}
		t.own.Runs++
		t.any.Runs++
		if o.Fault != wire.OK {
			t.any.Hits++
		}
	}
	return t
}
