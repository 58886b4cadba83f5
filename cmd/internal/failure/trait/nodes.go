package trait

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// The traits of nodes are the edges that they take, the messages that they get, and where their goroutines wait. Their
// runs are cheap, so dozens of runs on each side decide, and none of the rules for servers' calls and restarts is
// needed.

// Phases says which phases of a run of nodes have traits of their own.
type Phases struct {
	FirstStep, LastStep int  // the first and the last step that the failure needs; -1 for no such phase
	Stalls              bool // the failure is that the recovery does not end
}

// mostRepeats is how often something may happen without counting as repeated.
const mostRepeats = 3

// edgeWords has what a node does when it takes an edge of some kind.
var edgeWords = map[string]string{
	"func": Entered, "then": "takes this branch", "else": "does not take this branch", "case": "takes this case",
	"default": "takes none of the cases", "loop": "enters this loop", "right": "evaluates the rest of this condition",
}

// OfDeeds returns the traits of a run with Deeds.
func OfDeeds(p *wire.Played, phases Phases) Run {
	r := Run{Traits: map[Trait]Sighting{}}
	for _, d := range p.Deeds {
		s, ok := sightingOf(d)
		add := func(holds bool, phase Phase, when wire.Instant) {
			if ok && holds {
				s.Phase = phase
				s.At = when.At
				s.Machine = when.Machine
				s.order = when.Task
				r.Traits[s.Trait] = s
			}
		}
		follows := func(step int) bool { return 0 <= step && step < len(p.Acted) && d.Last.At >= p.Acted[step] }
		if d.Kind == wire.DeedWait {
			add(phases.Stalls, AtEnd, d.Last)
			continue
		}
		add(true, Always, d.First)
		add(follows(phases.FirstStep), AfterStep, d.Last)
		add(follows(phases.LastStep), AfterLastStep, d.Last)
		add(phases.Stalls && d.Times > mostRepeats && d.Last.At >= p.Lasted-p.Recovering/4, AtEnd, d.Last)
	}
	return r
}

// sightingOf reports false for an edge without a place.
func sightingOf(d wire.Deed) (s Sighting, ok bool) {
	if d.Kind == wire.DeedArrival {
		return Sighting{Kind: Arrival, Name: d.Name, Text: "gets " + d.Name}, true
	}
	stack := Shorten(d.Stack)
	if len(stack) == 0 {
		return s, false
	}
	s = Sighting{Func: stack[0].Func, Pos: stack[0].Pos, Callers: stack[1:]}
	if d.Kind == wire.DeedWait {
		s.Trait = Trait{Kind: Wait, Name: d.Name}
		s.Text = "has a goroutine that waits here"
	} else {
		s.Trait = Trait{Kind: Site, Name: fmt.Sprint(d.Edge)}
		s.Text = cmp.Or(edgeWords[d.Name], "comes here")
	}
	return s, true
}

// ContrastNodes returns the traits of the first failing run that nearly all failing runs have and most passing ones
// lack, the strongest first. A trait has only its strongest phase.
func ContrastNodes(failing, passing []Run) (all []Shared) {
	const nearlyAll, mostPassing = 0.9, 0.5
	if len(failing) == 0 || len(passing) == 0 {
		return nil
	}
	scores := map[Trait]float64{}
	for t, s := range failing[0].Traits {
		shared := sharedBy(s, failing, passing)
		inFailing := share(shared.Failing, len(failing))
		inPassing := share(shared.Passing, len(passing))
		if inFailing < nearlyAll || inPassing > mostPassing {
			continue
		}
		// What passing runs never do says more than what they only do at other times.
		t.Phase = Always
		everPassing := inPassing
		if s.Kind != Wait {
			everPassing = share(having(passing, t), len(passing))
		}
		scores[s.Trait] = inFailing - inPassing - everPassing/4
		if s.Text == Entered || s.Kind == Arrival { // a branch has led there
			scores[s.Trait] -= alike / 2
		}
		all = append(all, shared)
	}
	slices.SortFunc(all, func(a, b Shared) int {
		return cmp.Or(cmp.Compare(scores[b.Trait], scores[a.Trait]), a.order-b.order, cmp.Compare(a.Phase, b.Phase), cmp.Compare(a.Name, b.Name))
	})
	seen := map[Trait]bool{}
	return slices.DeleteFunc(all, func(s Shared) bool {
		s.Phase = Always
		isRepeated := seen[s.Trait]
		seen[s.Trait] = true
		return isRepeated
	})
}

// OnePerFunction returns the first [Most] traits that are in different functions, and marks the first as the main one.
// Of the waits it keeps one, because a report lists them anyway.
func OnePerFunction(all []Shared) (some []Shared) {
	hasWait := false
	listed := map[string]bool{"": true}
	for _, s := range all {
		if function, _, _ := strings.Cut(s.Func, ".func"); len(some) < Most && !listed[function] && !(s.Kind == Wait && hasWait) {
			hasWait = hasWait || s.Kind == Wait
			listed[function] = true
			s.Likeliest = len(some) == 0
			some = append(some, s)
		}
	}
	return some
}
