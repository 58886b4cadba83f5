//go:build go1.27

package generate

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/feature"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/clusters/scope"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A List is one of the crosses of the sweep. Its bins are the cases.
type List int

// The lists.
const (
	Changes List = iota
	Places
	Rivals
	Timers
	NumLists
)

// anyRival is the column of a gap for a delay, whatever else runs meanwhile.
const anyRival = "a delay"

func newLists(c *Config) [NumLists]*feature.Cross {
	const patience = 3
	lists := [NumLists]*feature.Cross{
		Changes: {Name: "changes", Points: [2]string{"change", "across"}},
		Places:  {Name: "places", Points: [2]string{"place", "fault"}},
		Rivals:  {Name: "gaps", Points: [2]string{"gap", "operation"}},
		Timers:  {Name: "timers", Points: [2]string{"timer", "outage"}},
	}
	for _, list := range lists {
		list.Patience, list.Part = patience, c.Part
		for _, earlier := range c.Swept {
			if earlier.Name == list.Name {
				list.Resume(earlier)
			}
		}
	}
	return lists
}

// Review is called after each run. It returns how many cases of a list are this worker's, and how many of those
// are open. Once none has been open for many runs, it gives up what earlier searches have left, so that the sweep ends.
func (g *Generator) Review(l List) (cases, open int) {
	const enough = 100
	cases, open = g.lists[l].Progress()
	g.idle[l] += int(oneIf(open == 0))
	if g.idle[l] == enough {
		g.lists[l].GiveUpLeft()
	}
	return cases, open
}

// A caseLog lists the cases of the sweep that a run can try, and counts the cases that it has tried.
type caseLog struct {
	*runState
	requests   *requestLog
	kinds      []string         // the columns of a place
	rivalNames map[*op][]string // the results of rivalsOf
	attempts   []attempt
	aims       []*feature.Bin // of the changes that the run has aimed for
}

// An attempt is a bin that a run has aimed for. It is hit once the run has passed its checks.
type attempt struct {
	*feature.Bin
	request *request // that has to succeed, or nil
}

// attempt notes that the run tries a bin, unless that is nil.
func (cl *caseLog) attempt(b *feature.Bin, c *request) {
	if b != nil {
		b.Pending, cl.attempts = true, append(cl.attempts, attempt{b, c})
	}
}

func (a attempt) succeeded() bool { return a.request == nil || a.request.Status == operation.Succeeded }

// checked reports whether a run that is over has passed all checks that the harness has.
func (r *run) checked() bool { return r.at.Passed && (!r.Views || r.at.Viewed != 0) }

// needsCheck reports whether the run has reached something that no check has followed yet.
func (cl *caseLog) needsCheck() bool {
	needs := cl.Table.Unchecked() > 0
	for _, a := range cl.attempts {
		needs = needs || a.Open() && a.succeeded()
	}
	cl.eachChange(func(made *request, c *change, kept bool) {
		needs = needs || kept && (made.aim != nil || c.Find(acrossRestart).Open() && cl.Views || c.Find(noRestart).Open())
	})
	return needs && cl.uses(checksRule)
}

// countCases counts the cases that a run has tried, when it is over.
func (cl *caseLog) countCases(checked bool, situationsOf func(*request) situationSet) {
	cl.countChanges(checked, situationsOf)
	for _, b := range cl.aims {
		if b.Pending {
			b.Miss()
		}
	}
	for _, a := range cl.attempts {
		a.Try(a.succeeded() && checked)
	}
}

// listCases adds the cases that earlier runs have shown to exist, as far as the run's variant has them.
func (cl *caseLog) listCases() {
	for _, o := range cl.ops {
		o.writes = o.writes || o.succeeded >= enoughSuccesses && cl.changes(o.method)
		for _, c := range o.changes {
			c.Hidden = !o.writes
		}
	}
	for _, w := range cl.ways {
		if cl.isKind(w) {
			cl.kinds = append(cl.kinds, w.action.Verb)
		}
	}
	for kind := feature.Written; kind <= feature.Gap; kind++ {
		for _, f := range cl.Table.All(kind) {
			cl.list(f, false)
		}
	}
	cl.outages.list(cl)
}

// list adds the cases of a feature, if it is a place or a gap. Present says that it has claimed the last step.
func (cl *caseLog) list(f *feature.Feature, present bool) {
	switch f.Kind {
	case feature.Written, feature.Unwritten:
		if !feature.IsOnClients(f.Trigger) { // their machine has no faults
			f.List(cl.lists[Places], cl.kinds, present)
		}
	case feature.Gap:
		f.List(cl.lists[Rivals], cl.rivalsOf(cl.owners[f]), present)
	}
}

// rivalsOf returns the columns of a gap in an operation. That is nil for a gap in background work.
func (cl *caseLog) rivalsOf(owner *op) []string {
	if cl.rivalNames[owner] == nil {
		columns := []string{anyRival}
		for _, o := range cl.ops {
			if o.writes && (owner == nil || owner.meets(o)) {
				columns = append(columns, o.Name)
			}
		}
		cl.rivalNames[owner] = columns
	}
	return cl.rivalNames[owner]
}

// isKind reports whether a way stands for its kind of fault in the sweep: it acts at once on the machine of
// the trigger. The fault of a link is towards its peers, or towards the clients if no peer would feel it.
func (cl *caseLog) isKind(w *way) bool {
	far := toPeers
	ends := cl.Servers()
	if !cl.usage.Feels(w.action, cl.Servers(), ends) {
		far = toClients
		ends = scope.ClientsBit
	}
	return w.startsAtIt() && !w.soon && w.verb != scenario.Do && (w.far == nowhere || w.far == far) && cl.touches(w.action, cl.Servers(), ends)
}
