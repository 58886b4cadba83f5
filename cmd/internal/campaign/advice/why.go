package advice

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/counts"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Why is a report on the annotations: what each of them found, and at what cost. The most
// expensive come first.
type Why struct {
	Cost   float64 // of all runs, in events or bytes and a constant for each run
	Finds  uint64  // inputs that were kept
	Yields []Yield
	Needs  []Need `json:",omitempty"` // of each failure, once the search has ended

	// Nodes says that the search has drawn the runs of nodes. Costs are then steps, and a yield has states
	// in Admitted, strikes in Runs, and the new states that followed those strikes in Led.
	Nodes bool `json:",omitempty"`
}

// A Yield says what an annotation or an item with bins found, and gives advice. An input
// that was kept for several annotations counts for each of them.
type Yield struct {
	wire.Yield
	Share  float64 // of the cost, for runs made from its inputs
	PerRun float64 // visits in a run; 0 for max and similar ones, which are not counted
	Advice Advice
	Reason string
	state  string // its name in a trigger
}

// Title returns the verb and the name of the annotation.
func (y *Yield) Title() string { return strings.TrimSpace(y.Verb + " " + y.Name) }

// Reached reports whether a run has come to the annotation.
func (y *Yield) Reached() bool {
	return y.Admitted+y.Known+y.Unstable+y.Visits+y.Failures > 0 || y.Seen || y.Muted
}

// isCheck reports whether the annotation could have failed a run.
func (y *Yield) isCheck() bool {
	return y.Verb == string(probe.VerbUnreachable) || y.Reached() && probe.Verb(y.Verb).Asserts()
}

// Advice says what to do about an annotation.
type Advice string

const (
	Keep    Advice = "keep"
	Coarsen Advice = "coarsen"
	Delete  Advice = "delete"
	ToMax   Advice = "move to max"

	unreached Advice = "unreached" // the harness has to get there first
	unproven  Advice = "unproven"  // the search has shown neither its use nor its harm
	unused    Advice = "unused"    // it has not guided the search
)

// Credit returns a report that gives a credit to each annotation for which an ancestor of an input was kept.
func Credit(d *wire.Description, causes []probe.ID, credit wire.Yield) *wire.Why {
	w := new(wire.Why)
	for _, id := range ordered.Distinct(causes) {
		y := credit
		switch k := int(id - probe.FirstItem); {
		case id == probe.EdgesID:
			y.Verb = "edges"
		case k >= 0 && k < len(d.Items):
			i := &d.Items[k]
			y.Verb, y.Name, y.Expr, y.Pos = i.Kind, i.Title(), i.Expr, i.Pos
		case int(id) < len(d.Annotations):
			a := &d.Annotations[id]
			y.Verb, y.Name, y.Pos = string(a.Verb), a.Name, a.Pos
		default:
			continue // declared after the target described itself
		}
		w.Yields = append(w.Yields, y)
	}
	return w
}

// A Search is what a report needs to know of the search, besides the yields.
type Search struct {
	*wire.Description
	Goal     string
	Random   bool           // feedback has guided no run
	Steering *wire.Steering // nil for the search of bytes
	Needs    []Need
}

// Of returns the report on a search, given the sum of what its processes have reported.
func Of(sum *wire.Why, s Search) *Why {
	w := newWhy(sum)
	w.nameStates(s.Annotations)
	if s.Random {
		w.noteRandom()
	}
	w.creditSteering(s.Steering)
	w.noteGoal(s.Description, s.Goal)
	w.creditNeeds(s.Needs)
	return w
}

// newWhy makes the report of a campaign out of the sum of its processes.
func newWhy(sum *wire.Why) *Why {
	var w wire.Why
	counts.Add(&w, sum) // an annotation and the item of the same name are one
	out := &Why{Cost: w.Cost, Finds: w.Finds}
	for _, y := range w.Yields {
		if strings.HasPrefix(y.Name, probe.BlockProbe) { // it only counts, for the row of its block
			continue
		}
		e := Yield{Yield: y, state: y.Name}
		if w.Cost > 0 {
			e.Share = y.Cost / w.Cost
		}
		if w.Sampled > 0 {
			e.PerRun = float64(y.Visits) / float64(w.Sampled)
		}
		e.Advice, e.Reason = e.judge(w.Finds)
		out.Yields = append(out.Yields, e)
	}
	slices.SortStableFunc(out.Yields, func(a, b Yield) int {
		return cmp.Or(cmp.Compare(b.Cost, a.Cost), cmp.Compare(b.Admitted+b.Known, a.Admitted+a.Known))
	})
	return out
}

// nameStates gives the annotations their names in triggers.
func (w *Why) nameStates(all []probe.Annotation) {
	for _, a := range all {
		if a.StateName() == a.Name {
			continue
		}
		if i := slices.IndexFunc(w.Yields, func(y Yield) bool { return y.Name == a.Name && y.Pos == a.Pos }); i >= 0 {
			w.Yields[i].state = a.StateName()
		}
	}
}

// noteRandom replaces the advice that a search without guided runs cannot give.
func (w *Why) noteRandom() {
	for i := range w.Yields {
		if y := &w.Yields[i]; y.Advice == unproven || y.Advice == Delete {
			y.Advice = unused
			y.Reason = "all runs were random, as the first runs of a search are"
		}
	}
}

// noteGoal gives the reason why annotations with another goal than that of the search have not guided it.
func (w *Why) noteGoal(d *wire.Description, goal string) {
	inside := map[string]bool{} // by position
	for _, a := range d.Annotations {
		inside[a.Pos] = inside[a.Pos] || a.Goal == goal
	}
	for _, i := range d.Items {
		inside[i.Pos] = inside[i.Pos] || i.Goal == goal
	}
	for i, y := range w.Yields {
		if in, declared := inside[y.Pos]; goal != "" && y.Observe && y.Advice == unused && y.Verb != "edges" && declared && !in {
			w.Yields[i].Reason = "it is outside the goal " + goal + ", so this search did not use it"
		}
	}
}

const (
	costlyShare = 0.05 // of the cost: an annotation with less is cheap
	costlyRuns  = 1000 // the same in runs
	poorYield   = 10   // how many times fewer finds than its share of the cost are poor
	fewFinds    = 100  // with fewer in the campaign, no yield counts as poor
)

func (y *Yield) judge(finds uint64) (Advice, string) {
	kept := y.Admitted + y.Known
	costly := y.Share >= costlyShare && y.Runs >= costlyRuns && y.Gained == 0
	switch {
	case y.Verb == string(probe.VerbBuggify):
		return unused, "it injects faults, and gives no feedback"
	case y.isCheck():
		return Keep, "it is a check"
	case probe.Verb(y.Verb).Asserts():
		return unreached, "it was never visited"
	case y.Observe:
		return unused, "it only observes"
	case y.Unstable > 0 && 4*y.Unstable > kept && y.Verb == "edges":
		return unproven, "they differed in " + plural.Of(y.Unstable, "second run") + ": the code is nondeterministic"
	case y.Unstable > 0 && 4*y.Unstable > kept:
		return Coarsen, "it differed in " + plural.Of(y.Unstable, "second run") + ": it depends on more than the input"
	case y.Muted && y.Values > 0 && y.Verb == "set" && !tuple(cmp.Or(y.Expr, y.Name)):
		return ToMax, fmt.Sprintf("%d values of one expression: a counter is new in every run, its maximum guides", y.Values)
	case y.Muted && y.Values > 0:
		return Coarsen, fmt.Sprintf("%d values: it is muted, and no longer guides", y.Values)
	case y.Muted:
		return Coarsen, "it was new in over a quarter of the runs, and is muted"
	case !y.Reached():
		return unreached, "it was never visited"
	case kept == 0 && y.Failures == 0 && finds < fewFinds:
		return unproven, "it was visited; the search has kept too few inputs to judge it"
	case kept == 0 && y.Failures == 0:
		return Delete, "it was visited, but was never new"
	case costly && y.Led == 0 && y.Failures == 0 && y.Verb == "edges":
		return Delete, fmt.Sprintf("%.0f %% of the cost led to nothing (leave edges out of -x feedback)", 100*y.Share)
	case costly && y.Led == 0 && y.Failures == 0:
		return Delete, fmt.Sprintf("%.0f %% of the cost led to nothing", 100*y.Share)
	case costly && y.Failures == 0 && finds >= fewFinds && float64(poorYield*y.Led) < y.Share*float64(finds) && y.Verb != "edges":
		return Coarsen, fmt.Sprintf("%.0f %% of the cost led to %.1f %% of the finds", 100*y.Share, 100*float64(y.Led)/float64(finds))
	case y.Failures > 0:
		return Keep, "it led to " + plural.Of(y.Failures, "kind") + " of failure"
	case y.Gained > 0:
		return unproven, "it led to " + plural.Of(y.Gained, "run") + " with a new edge or bin, but to no failure"
	case y.Led > 0:
		return unproven, "it led to " + plural.Of(y.Led, "find") + ", but to no new edge, bin or failure"
	}
	return unproven, "it has led to nothing yet, and costs little"
}

// tuple reports whether the expression of a set has several parts.
func tuple(name string) bool {
	depth := 0
	for _, c := range name {
		switch c {
		case '(', '[', '{':
			depth++
		case ')', ']', '}':
			depth--
		case ',':
			if depth == 0 {
				return true
			}
		}
	}
	return false
}
