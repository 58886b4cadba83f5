//go:build go1.27

package generate

import (
	"cmp"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Config describes a generator.
type Config struct {
	Cluster Cluster
	Table   *feature.Table
	RNG     *mutate.RNG
	Date    string // of its scenarios
	Faults  int    // of a scene of random faults; 0 lets the generator draw that

	OneProcess bool // the machines share their memory, so a mutex may outlast a crash

	Goal bool // it watches only the few states that the user has chosen

	// Blind makes its choices independent of what earlier runs have shown, but for the time that calls take.
	Blind   bool
	Without Rule

	Part  feature.Part // of the sweep
	Swept []wire.Cross // what earlier searches of the same code have counted
}

// A Generator makes the runs of one search, and learns from them.
type Generator struct {
	Config
	crosses
	methods  []*method
	named    map[string]*method
	variants map[string]*variant // by their settings
	outages  outages
	goals    *goals
	yields   map[*feature.Topic][]yield // by stage, of each approach

	seen    map[string]bool // the situations and actions that some run has had
	actions []string        // those actions, in the order of their first try

	lists       [NumLists]*feature.Cross // of the sweep
	idle        [NumLists]int            // the runs after which each has had no open case
	efforts     map[string]*effort       // by the resource and the argument of some changes
	plainErrors map[string]bool          // the classes of error that calls without an optional argument have had
	owners      map[*feature.Feature]*op // by site: the operation whose request has been the first to visit it

	usage    scope.Usage    // of all runs
	timeouts fault.Timeouts // that servers have set before any fault

	effects // of all operations
	setUp   time.Duration

	budget budget
	trunk  trunk
}

// New returns a generator that knows nothing yet.
func New(c Config) *Generator {
	if c.Blind {
		c.Without |= feedbackRules
	}
	return &Generator{
		Config: c, crosses: newCrosses(), lists: newLists(&c), named: map[string]*method{}, variants: map[string]*variant{},
		seen: map[string]bool{}, plainErrors: map[string]bool{}, efforts: map[string]*effort{}, owners: map[*feature.Feature]*op{},
		yields: map[*feature.Topic][]yield{},
		goals:  &goals{leads: map[*feature.Feature]*lead{}, levers: map[lever]leverage{}, models: map[string]*model{}},
	}
}

// A mean follows the recent values of a series. The zero value has none.
type mean struct{ value, count float64 }

func (m *mean) add(x float64) {
	const recent = 16
	m.count = min(m.count+1, recent)
	m.value += (x - m.value) / m.count
}

// noteSetUp takes the time at which a run was set up. Faults delay that, so a later time counts little.
func (g *Generator) noteSetUp(at time.Duration) {
	const drift = 16
	if at != 0 {
		latest := cmp.Or(g.setUp+g.setUp/drift, at)
		g.setUp = min(at, latest)
	}
}

// A variant is the cluster with some settings, and what a run can do there.
type variant struct {
	*scope.Spec
	ways    []*way
	ops     []*op
	named   map[string]*op
	across  []string // the columns of its changes
	objects int      // how many a run can work on
}

// maxVariants bounds those that a generator keeps.
const maxVariants = 32

// variant returns the cluster with the settings that a function chooses.
func (g *Generator) variant(choose func(scope.Setting) string) (*variant, error) {
	spec, err := g.Cluster.Variant(choose)
	if err != nil {
		return nil, err
	}
	key := spec.Chosen().String()
	if g.variants[key] == nil {
		if len(g.variants) == maxVariants {
			g.variants = map[string]*variant{}
		}
		v := &variant{Spec: spec, ways: waysOf(spec)}
		v.across = v.columnsOfChanges()
		g.addOperations(v)
		g.variants[key] = v
	}
	return g.variants[key], nil
}

// An Outcome is what has come of a plan.
type Outcome struct {
	feature.Ending
	Cost      float64 // in scheduling steps
	Missed    bool    // the trigger at the end of the prefix has not come
	Workload  Workload
	Settings  []scope.Setting
	Snapshots bool // it has gone on from one
}

// A Workload says how much of a cluster's work is up to the search.
type Workload int

// The workloads.
const (
	NoRequests   Workload = iota // the cluster has no operations
	Background                   // clients call the same operations all the time
	SomeRequests                 // there are clients, and a few operations that only the search calls
	AllRequests                  // most of the servers' code waits for the right calls
)

// WorkloadOf returns the workload of a cluster.
func WorkloadOf(c *scope.Spec) Workload {
	const wide = 16 // operations
	switch {
	case len(c.Operations) == 0:
		return NoRequests
	case !c.HasWorkload():
		return Background
	case c.Clients && len(c.Operations) < wide:
		return SomeRequests
	}
	return AllRequests
}

// drawSetting draws a value for a new cluster. Of more than two, the first is preferred.
func (g *Generator) drawSetting(s scope.Setting) string {
	n := len(s.Values)
	if n > 2 {
		return s.Values[g.RNG.Intn(n+usualWeight-1)%n]
	}
	return s.Values[g.RNG.Intn(n)]
}

// sizeOf returns the size of the run of a plan.
func (g *Generator) sizeOf(p *Plan) size {
	if !g.uses(leanRule) {
		return heavyRun
	}
	if p.Suspicion != "" || p.IsTrial {
		return leanRun
	}
	learnsMasks, playsEpisodes := p.Views != SomeViews, g.Goal && !g.Table.HasSuspicions()
	return g.budget.next(p, g.uses(shortRule) && !playsEpisodes && !learnsMasks)
}

// Play makes the run of a plan.
func (g *Generator) Play(p *Plan) (Outcome, error) {
	size := g.sizeOf(p)
	choose := g.drawSetting
	if p.Prefix != nil {
		choose = scope.SettingsIn(p.Prefix.Set)
	} else if size == shortRun && g.trunk.Scenario != nil {
		choose = scope.SettingsIn(g.trunk.Set)
	} else if p.Suspicion != "" {
		choose = g.settingsToClimb(p.Suspicion)
	}
	v, err := g.variant(choose)
	if err != nil {
		return Outcome{}, err
	}
	r := newRun(g, v, p, size)
	r.play()
	if r.err != nil {
		return Outcome{}, r.err
	}
	return r.outcome(), nil
}

func (v *variant) machine(index int) scenario.Target { return scenario.Machines(v.Machines[index]) }

func (v *variant) indexOf(machine string) int {
	return slices.Index(v.Machines, machine)
}
