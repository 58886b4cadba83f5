//go:build go1.26

package generate

import (
	"github.com/ijongo/ijongo/runtime/internal/defaults"
	"github.com/ijongo/ijongo/runtime/internal/feature"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/scenario"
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

// sweeping is what a run knows of the sweep.
type sweeping struct {
	kinds      []string         // the columns of a place
	rivalNames map[*op][]string // the results of rivalsOf
	attempts   []attempt
	aims       []*feature.Bin // of the changes that the run has aimed for
}

// An attempt is a bin that a run has aimed for. It is hit once the run has passed its checks.
type attempt struct {
	*feature.Bin
	call *call // that has to succeed, or nil
}

// attempt notes that the run tries a bin, unless that is nil.
func (r *run) attempt(b *feature.Bin, c *call) {
	if b != nil {
		b.Pending, r.attempts = true, append(r.attempts, attempt{b, c})
	}
}

func (a attempt) succeeded() bool { return a.call == nil || a.call.Status == operation.Succeeded }

// checked reports whether a run that is over has passed all checks that the harness has.
func (r *run) checked() bool { return r.at.Passed && (!r.mayView() || r.at.Viewed != 0) }

// needsCheck reports whether the run has reached something that no check has followed yet.
func (r *run) needsCheck() bool {
	needs := r.Table.Unchecked() > 0
	for _, a := range r.attempts {
		needs = needs || a.Open() && a.succeeded()
	}
	r.eachChange(func(made *call, c *change, kept bool) {
		needs = needs || kept && (made.aim != nil || c.Find(acrossRestart).Open() && r.Views || c.Find(noRestart).Open())
	})
	return needs && r.uses(checksRule)
}

// countCases counts the cases that a run has tried, when it is over.
func (r *run) countCases() {
	r.countChanges()
	for _, b := range r.aims {
		if b.Pending {
			b.Miss()
		}
	}
	for _, a := range r.attempts {
		a.Try(a.succeeded() && r.checked())
	}
}

// listCases adds the cases that earlier runs have shown to exist, as far as the run's variant has them.
func (r *run) listCases() {
	for _, o := range r.ops {
		o.writes = o.writes || o.succeeded >= enoughSuccesses && r.changes(o.method)
		for _, c := range o.changes {
			c.Hidden = !o.writes
		}
	}
	for i := range r.ways {
		if r.isKind(&r.ways[i]) {
			r.kinds = append(r.kinds, r.ways[i].move.Verb)
		}
	}
	for kind := feature.Written; kind <= feature.Gap; kind++ {
		for _, f := range r.Table.All(kind) {
			r.list(f, false)
		}
	}
	r.outages.list(r)
}

// list adds the cases of a feature, if it is a place or a gap. Present says that it has claimed the last step.
func (r *run) list(f *feature.Feature, present bool) {
	switch f.Kind {
	case feature.Written, feature.Unwritten:
		if !feature.IsOnClients(f.Trigger) { // their machine has no faults
			f.List(r.lists[Places], r.kinds, present)
		}
	case feature.Gap:
		if defaults.Preemptions.On() {
			f.List(r.lists[Rivals], r.rivalsOf(r.owners[f]), present)
		}
	}
}

// rivalsOf returns the columns of a gap in an operation. That is nil for a gap in background work.
func (r *run) rivalsOf(owner *op) []string {
	if r.rivalNames[owner] == nil {
		columns := []string{anyRival}
		for _, o := range r.ops {
			if o.writes && (owner == nil || owner.meets(o)) {
				columns = append(columns, o.Name)
			}
		}
		r.rivalNames[owner] = columns
	}
	return r.rivalNames[owner]
}

// isKind reports whether a way stands for its kind of fault in the sweep: it acts at once on the machine of
// the trigger. The fault of a link is towards its peers, or towards the clients if no peer would feel it.
func (r *run) isKind(w *way) bool {
	far := toPeers
	ends := r.Servers()
	if !r.usage.Feels(w.move, r.Servers(), ends) {
		far = toClients
		ends = schedule.ClientsBit
	}
	return w.startsAtIt() && !w.soon && w.verb != scenario.Do && (w.far == nowhere || w.far == far) && r.touches(w.move, r.Servers(), ends)
}

// openWay draws a kind of fault that a place has not had yet, or returns nil. Crashes come first, since a
// machine that is in the middle of something has the most to lose by them.
func (r *run) openWay(f *feature.Feature, suits func(*way) bool) *way {
	const crashWeight = 4
	drawn := r.pick(len(r.ways), func(i int) float64 {
		w := &r.ways[i]
		return oneIf(r.isKind(w) && suits(w)) * f.Cases.Find(w.move.Verb).Need() * w.weight * (1 + crashWeight*oneIf(abrupt(w.move)))
	})
	if drawn < 0 {
		return nil
	}
	return &r.ways[drawn]
}
