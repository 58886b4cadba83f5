//go:build go1.27

package generate

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// crosses are the tables that nobody has to write. A request hits a bin if it succeeds.
type crosses struct{ arguments, situations, pairs, states *feature.Cross }

// A situation is what the cluster is going through when a request is made.
type situation int

const (
	noFault situation = iota
	replicaAway
	catchingUp
	newLeader
	restartAfter
	numSituations
)

type situationSet [numSituations]bool

var situationNames = [numSituations]string{"no fault", "a replica away", "a replica catching up", "a new leader", "a restart after it"}

// A replica catches up for catchUpTime after an absence, and a leader is new for newLeaderTime.
const (
	catchUpTime   = 500 * time.Millisecond
	newLeaderTime = time.Second
)

func newCrosses() crosses {
	const patience = 16
	return crosses{
		arguments:  &feature.Cross{Name: "arguments", Points: [2]string{"operation", "argument"}, Patience: patience},
		situations: &feature.Cross{Name: "situations", Points: [2]string{"operation", "situation"}, Patience: patience},
		pairs:      &feature.Cross{Name: "pairs", Points: [2]string{"previous", "operation"}, Patience: patience},
		states:     &feature.Cross{Name: "states", Points: [2]string{"state", "action"}, Patience: patience},
	}
}

// triesAt returns the tries of a bin that a row may not have yet.
func triesAt(row *feature.Row, column string) int {
	if b := row.Find(column); b != nil {
		return int(b.Tries)
	}
	return 0
}

func argumentColumn(name, value string) string { return name + "=" + value }

const (
	settingPrefix = "set " // of a column of the arguments
	callPrefix    = "do "  // of a column of the states
)

// count adds a request that has returned to the crosses.
func (r *run) count(c *request, before []*request) {
	hit := c.Status == operation.Succeeded
	for _, given := range c.args {
		if a := c.Arg(given.Name); a != nil && a.Draws(given.Value) {
			c.arguments.Bin(argumentColumn(given.Name, given.Value)).Try(hit)
		}
	}
	for _, s := range r.Settings {
		if !s.Manual {
			c.arguments.Bin(settingPrefix + argumentColumn(s.Name, s.Value)).Try(hit)
		}
	}
	for s, is := range r.situationsOf(c) {
		if is {
			c.situations.Bin(situationNames[s]).Try(hit)
			r.seen[situationNames[s]] = true
		}
	}
	if previous := r.previous(c, before); previous != nil {
		previous.pairs.Bin(c.name).Try(hit)
	}
}

// previous returns the request that has changed the object of another one last. It returns nil if that is not
// certain, because calls have overlapped or one has had no answer in time.
func (g *Generator) previous(c *request, before []*request) *request {
	for i := len(before) - 1; i >= 0 && !c.late; i-- {
		switch earlier := before[i]; {
		case earlier.object != c.object:
		case earlier.late:
			return nil
		case earlier.Status == operation.Succeeded && g.changes(earlier.method):
			return earlier
		}
	}
	return nil
}

// situationsOf returns the situations of a request that has returned.
func (r *run) situationsOf(c *request) (in situationSet) {
	at := r.at.Times[c.step]
	returned := at + r.at.Result(c.step).Took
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
	in[noFault] = !disturbed && in == situationSet{}
	in[restartAfter] = at < r.faults.lastCrash
	return in
}

// Crosses returns the crosses for a report. An operation that only reads is no hole as the first of a pair
// or at a state. Neither is a situation or a fault that no run has had, since the harness may rule
// it out.
func (g *Generator) Crosses() (all []wire.Cross) {
	for _, m := range g.methods {
		for s, name := range situationNames {
			if g.seen[name] || situation(s) == noFault {
				m.situations.Bin(name)
			}
		}
		for _, next := range g.methods {
			if m.writes && next.succeeded > 0 && m.declared.meets(next.declared) {
				m.pairs.Bin(next.name)
			}
		}
	}
	for _, f := range g.Table.All(feature.Written) {
		g.addHoles(f)
	}
	all = ordered.Map(append([]*feature.Cross{g.arguments, g.situations, g.pairs, g.states}, g.lists[:]...), (*feature.Cross).Describe)
	return all
}

// addHoles gives a state a bin for each action that could be tried there.
func (g *Generator) addHoles(f *feature.Feature) {
	g.addRow(f)
	for _, action := range g.actions {
		f.Actions.Bin(action)
	}
	for _, m := range g.methods {
		if m.writes {
			f.Actions.Bin(callPrefix + m.name)
		}
	}
}

// addRow gives a state its row, unless it has one.
func (c *crosses) addRow(f *feature.Feature) {
	switch {
	case f.Actions != nil:
	case f.IsRecord(): // a report would list every record that there has been
		f.Actions = (&feature.Cross{Patience: c.states.Patience}).Row("")
	case f.Kind == feature.Written || f.Kind == feature.Unwritten:
		f.Actions = c.states.Row(f.Trigger.String())
	}
}
