package generate

import (
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/feature"
	"github.com/ijongo/ijongo/runtime/internal/operation"
)

// crosses are the tables that nobody has to write. A call hits a bin if it succeeds.
type crosses struct{ arguments, situations, pairs, gaps, states *feature.Cross }

// A situation is what the cluster is going through when a call is made.
type situation int

const (
	noFault situation = iota
	replicaAway
	catchingUp
	newLeader
	restartAfter
	numSituations
)

var situationNames = [numSituations]string{"no fault", "a replica away", "a replica catching up", "a new leader", "a restart after it"}

// A replica catches up for catchUpTime after an absence, and a leader is new for newLeaderTime.
const (
	catchUpTime   = 500 * time.Millisecond
	newLeaderTime = time.Second
)

func newCrosses() crosses {
	c := crosses{
		arguments:  &feature.Cross{Name: "arguments", Points: [2]string{"operation", "argument"}},
		situations: &feature.Cross{Name: "situations", Points: [2]string{"operation", "situation"}},
		pairs:      &feature.Cross{Name: "pairs", Points: [2]string{"previous", "operation"}},
		gaps:       &feature.Cross{Name: "gaps", Points: [2]string{"gap", "operation"}},
		states:     &feature.Cross{Name: "states", Points: [2]string{"state", "action"}},
	}
	for _, name := range situationNames {
		c.situations.Columns.Of(name)
	}
	return c
}

func argumentColumn(name, value string) string { return name + "=" + value }

const (
	settingPrefix = "set " // of a column of the arguments
	callPrefix    = "do "  // of a column of the states
)

// addRows gives a new method its rows and columns.
func (c *crosses) addRows(m *method) {
	m.arguments = c.arguments.AddRow(m.name, new(feature.Columns))
	m.situations, m.pairs = c.situations.AddRow(m.name, nil), c.pairs.AddRow(m.name, nil)
	m.number, m.stateColumn = c.pairs.Columns.Of(m.name), c.states.Columns.Of(callPrefix+m.name)
	c.gaps.Columns.Of(m.name)
}

// columnIn returns the column of a method in the row of a gap or a state.
func (m *method) columnIn(f *feature.Feature) int {
	if f.Kind == feature.Gap {
		return m.number
	}
	return m.stateColumn
}

// count adds a call that has returned to the crosses.
func (r *run) count(c *call, before []*call) {
	hit := c.Status == operation.Succeeded
	for _, given := range c.args {
		if a := c.Arg(given.Name); a != nil && a.Draws(given.Value) {
			c.arguments.Try(c.arguments.Columns.Of(argumentColumn(given.Name, given.Value)), hit)
		}
	}
	for _, s := range r.Settings {
		if !s.Manual {
			c.arguments.Try(c.arguments.Columns.Of(settingPrefix+argumentColumn(s.Name, s.Value)), hit)
		}
	}
	began := r.at.Times[c.step]
	for s, is := range r.situationsOf(began, began+r.at.Result(c.step).Took) {
		if is {
			c.situations.Try(s, hit)
		}
	}
	if previous := r.previous(c, before); previous != nil {
		previous.pairs.Try(c.number, hit)
	}
	for _, f := range c.during {
		f.Rivals++
		if f.Actions != nil {
			f.Actions.Try(c.columnIn(f), hit)
		}
	}
}

// previous returns the call that has changed the object of another one last. It returns nil if that is not
// certain, because calls have overlapped or one has had no answer in time.
func (r *run) previous(c *call, before []*call) *call {
	for i := len(before) - 1; i >= 0 && !c.late; i-- {
		switch earlier := before[i]; {
		case earlier.object != c.object:
		case earlier.late:
			return nil
		case earlier.Status == operation.Succeeded && r.changes(earlier.method):
			return earlier
		}
	}
	return nil
}

// situationsOf returns the situations of a call that has begun and returned at two times.
func (r *run) situationsOf(at, returned time.Duration) (in [numSituations]bool) {
	disturbed := false
	for _, a := range r.faults.absences {
		disturbed = disturbed || a.from <= returned && at < a.until
		if len(r.Machines) > 1 && a.servers != r.Servers() {
			in[replicaAway] = in[replicaAway] || a.from <= at && returned < a.until
			in[catchingUp] = in[catchingUp] || a.until <= at && at < a.until+catchUpTime
		}
	}
	for _, change := range r.leader.changes {
		in[newLeader] = in[newLeader] || change-newLeaderTime/8 <= at && at < change+newLeaderTime // it is noticed late
	}
	in[noFault] = !disturbed && in == [numSituations]bool{}
	in[restartAfter] = len(r.faults.crashes) > 0 && at < r.faults.crashes[len(r.faults.crashes)-1]
	return in
}

// Crosses returns the crosses for a report. An operation that only reads is no hole as the first of a pair,
// at a gap or at a state. Neither is a situation or a fault that no run has had, since the harness may rule
// it out.
func (g *Generator) Crosses() []wire.Cross {
	related := map[[2]string]bool{}
	for _, v := range g.variants {
		for _, a := range v.ops {
			for _, b := range v.ops {
				related[[2]string{a.Name, b.Name}] = a.meets(b)
			}
		}
	}
	situations, actions := g.situations.Tried(), g.states.Tried()
	writes := func(name string) bool { return g.named[name].succeeded >= enoughSuccesses && g.changes(g.named[name]) }
	g.addUntriedRows()
	return []wire.Cross{
		g.arguments.Describe(func(*feature.Row, string) bool { return true }),
		g.situations.Describe(func(_ *feature.Row, s string) bool { return situations[s] || s == situationNames[noFault] }),
		g.pairs.Describe(func(first *feature.Row, next string) bool {
			return writes(first.Name) && g.named[next].succeeded > 0 && related[[2]string{first.Name, next}]
		}),
		g.gaps.Describe(func(_ *feature.Row, name string) bool { return writes(name) }),
		g.states.Describe(func(_ *feature.Row, action string) bool {
			if strings.HasPrefix(action, callPrefix) {
				return writes(action[len(callPrefix):])
			}
			return actions[action]
		}),
	}
}

// addUntriedRows gives a row to each gap and written state that has had no injection yet.
func (g *Generator) addUntriedRows() {
	for _, f := range g.Table.All(feature.Gap) {
		g.addRow(f)
	}
	for _, f := range g.Table.All(feature.Written) {
		if !f.IsRecord() {
			g.addRow(f)
		}
	}
}

// addRow gives a gap or a state its row, unless it has one.
func (c *crosses) addRow(f *feature.Feature) {
	switch {
	case f.Actions != nil:
	case f.Kind == feature.Gap:
		f.Actions = c.gaps.AddRow(f.Trigger.String(), nil)
	case f.IsRecord(): // a report would list every record that there has been
		f.Actions = &feature.Row{Columns: &c.states.Columns}
	case f.Kind == feature.Written || f.Kind == feature.Unwritten:
		f.Actions = c.states.AddRow(f.Trigger.String(), nil)
	}
}
