package cause

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/ijongo/ijongo/cmd/internal/failure/lab"
	"github.com/ijongo/ijongo/cmd/internal/failure/repro"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/edit"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// MostSteps is how many steps of a scenario are worth removing in turn. Waits do not count.
const MostSteps = 12

// A Study is what variations of a failing scenario have shown.
type Study struct {
	Rate      lab.Rate // how often the scenario fails with other seeds
	Faultless lab.Rate // how often it fails with the same seeds and no faults
	Needs     []Need   // the steps that act, in order, and then the settings
	Skipped   int      // steps that act and are not among Needs; see [MostSteps]

	// Others counts the runs of the whole scenario that have failed in another way, by their keys.
	Others map[string]int

	// The scenarios of the runs made. The first failing one is the scenario, if it fails. The passing
	// ones begin with the nearest: other seeds, then steps at other times, then without a step.
	Failing, Passing []*scenario.Scenario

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
	With lab.Rate
	Near bool

	Without lab.Rate // it has no runs if the scenario does not apply without the step or setting
	Needed  bool     // Without is clearly below With

	// Elsewhere is the rate when the step acts 0.1 to 2 seconds after its state. It is measured only for a
	// needed step that waits for a state, and not for a delay, which exists only at its state.
	Elsewhere lab.Rate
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
	return lab.ClearlyBelow(st.Faultless, st.Rate) || slices.ContainsFunc(st.Needs, func(n Need) bool {
		return n.Needed && n.Step >= 0 && edit.IsFault(s.Steps[n.Step])
	})
}

// Measure runs a scenario without each of some steps, which must act and be in order, and without each setting.
// Each variation gets the given number of seeds. A difference needs at least 8 to be clear.
func Measure(l *lab.Lab, s *scenario.Scenario, seeds int, steps []int) (*Study, error) {
	return newMeasurement(l, s, lab.Report, seeds).study(steps)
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
	m.lab.Doing = "measuring what the failure needs"
	s := m.scenario
	m.Skipped = len(edit.Acting(s)) - len(steps)
	m.rate(bySeed, 1, func(int) *scenario.Scenario { return s }, len(s.Steps))
	m.base = m.instead(Need{Step: len(s.Steps) - 1}, bySeed, s)
	m.Rate, m.Others = m.base.own, maps.Clone(m.others)
	if enough := max(leastTimeout, patience*m.latest); m.Rate.Hits > 0 && enough < s.TriggerTimeout() {
		m.timeout = enough
	}
	for _, i := range steps {
		m.Needs = append(m.Needs, m.step(i))
	}
	m.joinRepeats()
	for _, setting := range m.changed {
		m.Needs = append(m.Needs, m.setting(setting))
	}
	m.Faultless = m.Rate
	if first := slices.IndexFunc(s.Steps, edit.IsFault); first >= 0 {
		m.Faultless = m.instead(Need{Step: first}, byAll, edit.Faultless(s)).own
	}
	if err := m.lab.Err(); err != nil {
		return nil, err
	}
	m.Passing = slices.Concat(m.passing[:]...)
	return &m.Study, nil
}

// joinRepeats makes one need of steps that repeat each other, if they are needed only together.
func (m *measurement) joinRepeats() {
	for i := 0; i < len(m.Needs); i++ {
		first := m.Needs[i].Step
		alike := func(n Need) bool { return repeats(m.scenario.Steps[n.Step], m.scenario.Steps[first]) }
		group := ordered.Filter(m.Needs, alike)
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

// A measurement is the state of one call of Measure.
type measurement struct {
	Study
	lab      *lab.Lab
	scenario *scenario.Scenario
	seeds    int
	from     lab.Seeds     // the range of those seeds
	pooled   bool          // see rates.below
	base     rates         // the rates of the unchanged scenario
	latest   time.Duration // the latest time until which a failing run has waited for a step
	passing  [byAll + 1][]*scenario.Scenario
	listed   map[string]bool // the texts of the scenarios in Failing, passing and others
	others   map[string]int
	changed  scenario.Choices // the settings of the scenario that do not have their first value
}

func newMeasurement(l *lab.Lab, s *scenario.Scenario, from lab.Seeds, seeds int) *measurement {
	return &measurement{lab: l, scenario: s, seeds: seeds, from: from, changed: s.Set, listed: map[string]bool{}, others: map[string]int{}}
}

// A series returns the scenario of its nth run.
type series func(n int) *scenario.Scenario

func (m *measurement) step(i int, repeats ...int) Need {
	s, n := m.scenario, Need{Step: i, Repeats: repeats, with: m.base}
	if once := (rates{lab.Rate{Hits: 1, Runs: m.seeds}, lab.Rate{Hits: 1, Runs: m.seeds}}); !m.lowers(once, n) {
		near := Need{Step: i, Repeats: repeats, Near: true}
		near.with = m.instead(near, bySeed, s)
		if near.with.own.Hits > n.with.own.Hits {
			n = near
		}
	}
	n.without = m.instead(n, byStep, edit.Without(s, n.Steps()...))
	n.With, n.Without, n.Needed = n.with.own, n.without.own, m.lowers(n.without, n)
	if !n.Needed || !edit.Triggered(s.Steps[i]) {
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
	return m.rate(byTime, m.seeds, func(run int) *scenario.Scenario {
		return m.vary(n, edit.Delayed(m.scenario, away(run), n.Steps()...), run)
	}, n.Step+1)
}

// instead measures s, a variation of the scenario at the step of n.
func (m *measurement) instead(n Need, d distance, s *scenario.Scenario) rates {
	return m.rate(d, m.seeds, func(run int) *scenario.Scenario { return m.vary(n, s, run) }, n.Step+1)
}

func (m *measurement) setting(c scenario.Choice) Need {
	rest := m.scenario.Clone()
	rest.Set = m.changed.Without(c.Name)
	n := Need{Step: -1, Setting: c, With: m.Rate, with: m.base}
	t := m.instead(n, byStep, rest)
	n.Without, n.Needed = t.own, m.lowers(t, n)
	return n
}

// rate makes the first runs of a series, counts their failures and keeps their scenarios. Snapshots are taken at
// the steps that the runs share.
func (m *measurement) rate(d distance, runs int, of series, shared int) (t rates) {
	variants := lab.Series(runs, func(n int) lab.Variant {
		s := *of(n)
		s.Timeout = cmp.Or(m.timeout, s.Timeout)
		return lab.Branch(&s, shared)
	})
	for i, o := range m.lab.Run(variants...) {
		s, fails := variants[i].Scenario, m.lab.Same(o)
		text := string(s.Format())
		switch {
		case o.Played != nil && o.Played.Refused != nil:
			return rates{}
		case m.listed[text]:
		case fails:
			m.Failing = append(m.Failing, s)
			m.latest = max(m.latest, lastWait(o.Played, len(m.scenario.Steps)))
		case o.Ending != wire.OK:
			m.others[o.Key]++
		case o.Played != nil && o.Played.Missed != nil:
			m.passing[byAll] = append(m.passing[byAll], s)
		default:
			m.passing[d] = append(m.passing[d], s)
		}
		m.listed[text] = true
		if d == bySeed && o.Played != nil && o.Played.Settings != nil {
			m.changed = repro.ChangedSettings(o.Played)
		}
		t.own.Add(fails)
		t.any.Add(o.Ending != wire.OK)
	}
	return t
}
