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

// Measure runs a scenario without each of some steps, which must act and be in order, and without each setting.
// Each variation gets the given number of seeds. A difference needs at least 8 to be clear.
func Measure(l *lab.Lab, s *scenario.Scenario, seeds int, steps []int) (*Study, error) {
	return NewMeasurement(l, s, lab.Report, seeds).Measure(steps)
}

// When a needed step is removed, a later trigger often never comes, and waiting for it costs more than the
// rest of the run. So a variation waits only patience times as long as the steps of a failing run have taken.
const (
	patience     = 4
	LeastTimeout = 4 * time.Second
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

func (m *Measurement) Measure(steps []int) (*Study, error) {
	m.Lab.Doing = "measuring what the failure needs"
	s := m.scenario
	m.Skipped = len(edit.Acting(s)) - len(steps)
	m.RateOf(bySeed, 1, func(int) *scenario.Scenario { return s }, len(s.Steps))
	m.base = m.Instead(Need{Step: len(s.Steps) - 1}, bySeed, s)
	m.Rate, m.Others = m.base.Own, maps.Clone(m.others)
	if enough := max(LeastTimeout, patience*m.latest); m.Rate.Hits > 0 && enough < s.TriggerTimeout() {
		m.Timeout = enough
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
		m.Faultless = m.Instead(Need{Step: first}, byAll, edit.Faultless(s)).Own
	}
	if err := m.Lab.Err(); err != nil {
		return nil, err
	}
	m.Passing = slices.Concat(m.passing[:]...)
	return &m.Study, nil
}

// joinRepeats makes one need of steps that repeat each other, if they are needed only together.
func (m *Measurement) joinRepeats() {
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
	ByTime
	byStep
	byAll // also a run in which a trigger never came
)

// A Measurement is the state of one call of Measure.
type Measurement struct {
	Study
	Lab      *lab.Lab
	scenario *scenario.Scenario
	seeds    int
	from     lab.Seeds     // the range of those seeds
	IsPooled bool          // see rates.below
	base     Rates         // the rates of the unchanged scenario
	latest   time.Duration // the latest time until which a failing run has waited for a step
	passing  [byAll + 1][]*scenario.Scenario
	listed   map[string]bool // the texts of the scenarios in Failing, passing and others
	others   map[string]int
	changed  scenario.Choices // the settings of the scenario that do not have their first value
}

func NewMeasurement(l *lab.Lab, s *scenario.Scenario, from lab.Seeds, seeds int) *Measurement {
	return &Measurement{Lab: l, scenario: s, seeds: seeds, from: from, changed: s.Set, listed: map[string]bool{}, others: map[string]int{}}
}

// A series returns the scenario of its nth run.
type series func(n int) *scenario.Scenario

func (m *Measurement) step(i int, repeats ...int) Need {
	s, n := m.scenario, Need{Step: i, Repeats: repeats, PooledWith: m.base}
	if once := (Rates{lab.Rate{Hits: 1, Runs: m.seeds}, lab.Rate{Hits: 1, Runs: m.seeds}}); !m.Lowers(once, n) {
		near := Need{Step: i, Repeats: repeats, Near: true}
		near.PooledWith = m.Instead(near, bySeed, s)
		if near.PooledWith.Own.Hits > n.PooledWith.Own.Hits {
			n = near
		}
	}
	n.PooledWithout = m.Instead(n, byStep, edit.Without(s, n.Steps()...))
	n.With, n.Without, n.Needed = n.PooledWith.Own, n.PooledWithout.Own, m.Lowers(n.PooledWithout, n)
	if !n.Needed || !edit.Triggered(s.Steps[i]) {
		return n
	}
	n.AtState = s.Steps[i].Verb == scenario.Delay
	if !n.AtState {
		elsewhere := m.Elsewhere(n)
		n.Elsewhere, n.AtState = elsewhere.Own, m.Lowers(elsewhere, n)
	}
	return n
}

// Lowers reports whether a variation of a need has made the failure clearly less frequent.
func (m *Measurement) Lowers(t Rates, n Need) bool {
	return t.Below(n.PooledWith, m.IsPooled)
}

// Keeps reports whether the scenario still fails with a variation of a need, and not clearly less often.
func (m *Measurement) Keeps(n Need, s *scenario.Scenario) bool {
	t := m.Instead(n, bySeed, s)
	return t.Own.Hits > 0 && !m.Lowers(t, n)
}

// Elsewhere measures the step of a need at later times.
func (m *Measurement) Elsewhere(n Need) Rates {
	return m.RateOf(ByTime, m.seeds, func(run int) *scenario.Scenario {
		return m.vary(n, edit.Delayed(m.scenario, away(run), n.Steps()...), run)
	}, n.Step+1)
}

// Instead measures s, a variation of the scenario at the step of n.
func (m *Measurement) Instead(n Need, d distance, s *scenario.Scenario) Rates {
	return m.RateOf(d, m.seeds, func(run int) *scenario.Scenario { return m.vary(n, s, run) }, n.Step+1)
}

func (m *Measurement) setting(c scenario.Choice) Need {
	rest := m.scenario.Clone()
	rest.Set = m.changed.Without(c.Name)
	n := Need{Step: -1, Setting: c, With: m.Rate, PooledWith: m.base}
	t := m.Instead(n, byStep, rest)
	n.Without, n.Needed = t.Own, m.Lowers(t, n)
	return n
}

// RateOf makes the first runs of a series, counts their failures and keeps their scenarios. Snapshots are taken at
// the steps that the runs share.
func (m *Measurement) RateOf(d distance, runs int, of series, shared int) (t Rates) {
	variants := lab.Series(runs, func(n int) lab.Variant {
		s := *of(n)
		s.Timeout = cmp.Or(m.Timeout, s.Timeout)
		return lab.Branch(&s, shared)
	})
	for i, o := range m.Lab.Run(variants...) {
		s, fails := variants[i].Scenario, m.Lab.Same(o)
		text := string(s.Format())
		switch {
		case o.Played != nil && o.Played.Refused != nil:
			return Rates{}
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
		t.Own.Add(fails)
		t.Any.Add(o.Ending != wire.OK)
	}
	return t
}
