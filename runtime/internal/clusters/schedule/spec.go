//go:build go1.26

package schedule

import (
	"time"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// MaxMachines is how many servers a cluster can have: an event picks a group by a bit for each.
const MaxMachines = 16

// A Spec is what a search has to know of a cluster. Package cluster describes the settings.
type Spec struct {
	Machines   []string              // the servers
	Versions   [MaxMachines][]string // that each can run, the oldest first
	Faults     fault.Class
	Own        map[string]fault.Class // in place of Faults, by the name of a machine
	NoJitter   bool
	MostDown   int
	Startup    time.Duration
	Grace      time.Duration
	WithoutOne bool // it has such checks
	Aimed      bool // the search is aimed at some code

	LongestOutage  time.Duration // 0: there are none
	OutlastsTimers bool          // an outage may last up to MaxOutage if a server has such a timer

	Operations []*operation.Operation // that a search may call
	Clients    bool                   // the harness has some, beside those
	Paced      bool                   // a scenario may keep some of them near its steps
	Settings   []Setting

	Views       bool // runs may end with views
	ViewSteps   bool // and have the step for one, as no check of the harness needs its clients to go on
	MovesLeader bool // the client has methods for that
}

// OutageLimit returns how long any outage may last.
func (c *Spec) OutageLimit() time.Duration {
	if c.OutlastsTimers {
		return MaxOutage
	}
	return c.LongestOutage
}

// Allows reports whether a search may make a move, on some machine.
func (c *Spec) Allows(m *fault.Move) bool {
	if m.Name == fault.Operation {
		return len(c.Operations) > 0
	}
	if m.Kind == abi.Jitter && c.NoJitter {
		return false
	}
	allowed := c.anyFaults()&m.Class != 0
	if m.Name != fault.Version {
		return allowed
	}
	for _, versions := range c.Versions {
		if len(versions) > 1 {
			return allowed
		}
	}
	return false
}

// NextVersion returns the index of the version that a machine may change to, and reports whether
// there is one. If it can go both ways, back decides.
func (c *Spec) NextVersion(machine, current int, back bool) (int, bool) {
	up := c.faultsOf(machine)&fault.Upgrade != 0 && current+1 < len(c.Versions[machine])
	down := c.faultsOf(machine)&fault.Downgrade != 0 && current > 0
	if down && (back || !up) {
		return current - 1, true
	}
	return current + 1, up
}

// A kind is an event of the table, with its row.
type kind struct {
	fault.Event
	verb scenario.Verb
	move *fault.Move
}

// kinds is indexed by position.
var kinds = func() (all []kind) {
	for v := range fault.Moves {
		for _, e := range fault.Moves[v].Events {
			for len(all) <= e.Position {
				all = append(all, kind{})
			}
			all[e.Position] = kind{e, scenario.Verb(v), &fault.Moves[v]}
		}
	}
	return all
}()

const (
	// randomRuns tells the command that the inputs are those of a cluster. Any positive number would do.
	randomRuns = 500

	// aimedBoost multiplies the weights of the events that wait for aimed code.
	aimedBoost = 4
)

// Layout returns how an engine is to see the inputs of the cluster.
func (c *Spec) Layout() ijon.Layout {
	l := ijon.Layout{
		Header: headerBytes, Record: recordBytes, Most: maxEvents, Random: randomRuns, Scenarios: true,
		Nodes: func([]byte) int { return len(c.Machines) },
	}
	if !c.Aimed {
		// Runs have both few and many faults, because no length is best for all bugs.
		l.Lengths = []int{25, 100}
	}
	for i := range kinds {
		k := kinds[i].describe()
		if !c.generates(&kinds[i]) {
			k.Weight = -1
		} else if c.Aimed && kinds[i].Shape == fault.Soon {
			k.Weight *= aimedBoost
		}
		l.Kinds = append(l.Kinds, k)
	}
	return l
}

func (k *kind) describe() ijon.Kind {
	d := ijon.Kind{Name: k.move.Verb, Weight: k.Weight, Fields: []ijon.Field{ijon.FieldNode}}
	switch {
	case k.verb == scenario.Wait:
		d.Idle, d.Fields = true, nil
	case k.Shape == fault.Soon:
		d.Name += " soon"
	case k.Shape == fault.ToOne:
		d.Fields = append(d.Fields, ijon.FieldNode)
	case k.Shape == fault.Halves:
		d.Name, d.Fields = d.Name+" halves", nil
	case k.Shape == fault.ToClients:
		d.Name += " clients"
	}
	d.Name += [...]string{fault.Brief: "", fault.Long: " long", fault.Rest: " rest"}[k.Span]
	return d
}

// generates reports whether the engine is to put a kind of event in its inputs. It makes no outages.
func (c *Spec) generates(k *kind) bool {
	return c.Allows(k.move) && k.Span == fault.Brief && (k.verb != scenario.Do || c.HasWorkload())
}
