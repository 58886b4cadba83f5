//go:build go1.27

package search

import (
	"cmp"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/generate"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/counts"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/trial"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Cluster makes the runs of a search.
type Cluster interface {
	generate.Cluster

	// Applies reports whether the cluster has all that a scenario names.
	Applies(s *scenario.Scenario) bool
	// Ended is called when a run is over. It gives the table what only the end of a run shows.
	Ended(t *feature.Table)
}

// A Config describes a search.
type Config struct {
	Features feature.Config
	Spec     *scope.Spec // with the first value of each setting
	RNG      *mutate.RNG
	Date     string // of its scenarios
	Faults   int    // as in generate.Config

	Mode    wire.SteerMode
	Without []string // the arms and rules that it leaves out
	Goal    bool     // the user has said where to look
	AtOnce  bool     // it uses its corpus from the first run on

	Editor    Editor // or nil
	OnlyEdits bool   // it has all runs

	// As in generate.Config:
	OneProcess bool
	Part       feature.Part
	Swept      []wire.Cross
}

// A Search is that of one worker.
type Search struct {
	board
	cluster   Cluster
	generator *generate.Generator
	arms      []*arm
	trial     *dueTrial // the next run, or nil

	usual float64 // the mean cost of a run of a new cluster, or 0 before the first
	fresh int     // such runs
	stats wire.Steering
}

// New returns a search of a cluster.
func New(cluster Cluster, c Config) (*Search, error) {
	rules, err := RulesIn(c.Without)
	if err != nil {
		return nil, err
	}
	blind := c.Mode == wire.SteerOff
	c.Features.Blind = blind
	s := &Search{cluster: cluster, Config: c, table: feature.New(c.Features), workload: generate.WorkloadOf(c.Spec)}
	s.generator = generate.New(generate.Config{
		Cluster: cluster, Table: s.table, RNG: c.RNG, Date: c.Date, Faults: c.Faults, OneProcess: c.OneProcess, Goal: c.Goal,
		Blind: blind, Without: rules, Part: c.Part, Swept: c.Swept,
	})
	s.arms = slices.DeleteFunc(newArms(), func(m *arm) bool { return !s.uses(m) })
	return s, nil
}

// Table returns the features that the search has reached.
func (s *Search) Table() *feature.Table { return s.table }

// A Result is what has come of a run.
type Result struct {
	Scenario *scenario.Scenario // makes the same run, as far as that went; nil for a run of the Editor
	Arm      string
	Finds    []Find

	KeepAsBase func() trial.Base // nil if no trial can repeat the run
}

// A Find is a scenario that belongs in the corpus on disk.
type Find struct {
	For      string // the state that it reaches, or the arm that has made it
	Scenario *scenario.Scenario
}

// Run makes the next run.
func (s *Search) Run() (Result, error) {
	if s.HasTrial() {
		return s.runTrial()
	}
	m, req := s.next()
	s.runs++
	if req.plan == nil {
		cost, err := s.Editor.Edit()
		s.charge(m, cost, false)
		return Result{Arm: m.name}, err
	}
	return s.play(m.name, req, func(cost float64, found bool) { s.charge(m, cost, found) })
}

// play makes the run of a request that has a plan, and calls charge with its cost.
func (s *Search) play(arm string, req *request, charge func(cost float64, found bool)) (Result, error) {
	plan := req.plan
	if s.Mode == wire.SteerOff {
		plan.Watch = generate.Nothing
	}
	from := req.from
	var entry *feature.Entry
	if from != nil {
		entry = from.Entry // the run may replace it
	}
	s.table.Begin(from)
	o, err := s.generator.Play(plan)
	if err != nil {
		return Result{}, err
	}
	s.note(plan, &o)
	s.cluster.Ended(s.table)
	if from != nil {
		s.table.Charge(from, entry, feature.Try{Effort: o.Cost / cmp.Or(s.usual, o.Cost), Missed: o.Missed, Failed: o.Failed})
	}
	store, found := s.table.End(o.Ending)
	charge(o.Cost, found)
	if req.done != nil {
		req.done()
	}
	for list := range generate.NumLists {
		s.cases[list], s.open[list] = s.generator.Review(list)
	}
	r := Result{Scenario: o.Scenario, Arm: arm}
	if base, ok := o.Base(); ok {
		r.KeepAsBase = func() trial.Base { return s.starter(base) }
	}
	for _, f := range store {
		find := Find{For: arm, Scenario: f.Prefix()}
		if f.Topic != nil && f.Trigger != nil {
			find.For = f.Trigger.String()
		}
		r.Finds = append(r.Finds, find)
	}
	return r, nil
}

// note counts a run for the reports.
func (s *Search) note(p *generate.Plan, o *generate.Outcome) {
	s.workload = max(s.workload, o.Workload)
	if p.Prefix == nil {
		s.fresh++
		s.usual += (o.Cost - s.usual) / float64(s.fresh)
		for _, setting := range o.Settings {
			if !setting.Manual {
				counts.Add(&s.stats.Settings, &[]wire.Setting{{Name: setting.Name, Value: setting.Value, Runs: 1}})
			}
		}
	}
	if o.Snapshots {
		s.stats.Branches++
	} else if p.Prefix != nil {
		s.stats.Replays++
	}
	if p.Unplayed && !o.Missed {
		s.stats.Adopted++
	}
}

// Adopt takes a scenario from the corpus on disk, without playing it. It ignores one that no longer applies.
func (s *Search) Adopt(stored *scenario.Scenario) {
	if !s.CouldMake(stored) {
		return
	}
	ForgetRun(stored)
	for i := range stored.Steps {
		if step := &stored.Steps[i]; fault.Actions[step.Verb].Lasts == "" {
			step.For = scenario.Open // a decoded schedule has durations that its text, and so a replay, lacks
		}
	}
	s.table.Adopt(stored)
}

// ForgetRun removes from a scenario the record of its run, which does not hold for what a search makes of it.
func ForgetRun(s *scenario.Scenario) {
	s.Build, s.Expect, s.Cause = scenario.Build{}, "", ""
	s.Check = ""
	s.Fails, s.Seeds, s.Run, s.Digest, s.Limit = 0, 0, 0, 0, 0
	s.Forget()
}

// CouldMake reports whether the search could have made a stored scenario.
func (s *Search) CouldMake(stored *scenario.Scenario) bool {
	choose := scope.SettingsIn(stored.Set)
	c, err := s.cluster.Variant(choose)
	if err != nil || !s.cluster.Applies(stored) || c.Exceeds(stored.Steps, nil) {
		return false
	}
	if len(stored.Machines) > 0 && !slices.Equal(stored.Machines, c.Machines) {
		return false
	}
	for _, setting := range c.Settings {
		if choose(setting) != setting.Value { // -set has fixed another value, or it is an option
			return false
		}
	}
	for i := range stored.Steps {
		step := &stored.Steps[i]
		m := &fault.Actions[step.Verb]
		if step.Outage || step.For == scenario.Ever || m.Lasts != "" && step.For == scenario.Open && !step.When.Window() {
			return false // each run from there would pay for it again, or lack its machine
		}
		if !c.Allows(m) && step.Verb != scenario.Delay {
			return false
		}
	}
	return true
}

// Describe adds the state of the search to a report.
func (s *Search) Describe(r *wire.Stats) {
	total := 1.0
	for _, m := range s.arms {
		total += m.cost
	}
	for _, m := range s.arms {
		if m.weights[s.workload] > 0 && (m.name != Near || m.runs > 0) {
			r.Arms = append(r.Arms, wire.Arm{Name: m.name, Share: m.cost / total, Execs: m.runs, Finds: m.finds})
		}
	}
	if s.Mode == wire.SteerOff {
		return
	}
	all := s.stats
	all.Runs = uint64(s.runs)
	s.generator.Describe(&all)
	all.Settings = slices.Clone(all.Settings)
	s.table.Describe(&all)
	r.Steering, r.Cells = &all, all.States
}

// Crosses returns the crosses that nobody has written, for a report.
func (s *Search) Crosses() []wire.Cross { return s.generator.Crosses() }
