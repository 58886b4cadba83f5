package trait

import (
	"cmp"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// Most bounds the result of [Contrast].
const Most = 10

// These thresholds decide which traits tell failing runs from passing ones. Most are shares of the runs.
const (
	leastFailing = 0.8
	fewPassing   = 0.25
	manyPassing  = 0.7  // a failure may need several things, so that passing runs have some of them
	byChance     = 0.05 // the probability of such a difference without a reason
	weaker       = 0.3  // how much weaker than the best trait a trait may be
	alike        = 0.1  // traits that differ by less are ranked by their time
	plain        = 0.15 // the penalty of a plain statement or disk call: of thousands, some differ by chance
	symptom      = 0.2  // the penalty of a trait that is part of the failure's own exit or panic
)

// Contrast returns the traits of the first failing run that nearly all failing runs have, and few
// passing ones, in order of time. Of the traits of one function it keeps one, and it marks the main suspect.
func Contrast(failing, passing []Run) []Shared {
	if len(failing) == 0 || len(passing) == 0 {
		return nil
	}
	var all []Shared
	lastCall := 0
	for _, s := range failing[0].Traits {
		if shared, ok := count(s, failing, passing); ok {
			all, lastCall = append(all, shared), max(lastCall, s.Request)
		}
	}
	for i, s := range all {
		all[i].Within = within(s, all)
		all[i].Own = s.Own && (s.Request == lastCall || s.Kind == Error) // earlier calls only prepare the failure
	}
	all = oneOfEach(ofOneCrash(strongest(all)))
	slices.SortFunc(all, byTime)
	all = foldErrors(all)
	if !markLikeliest(all) {
		return nil
	}
	return shorten(all)
}

// outlasts reports whether r has lasted long enough to have the trait of s. It has to go on for as long after
// its faults, and after a restart, as the other run had at the time of s.
func (r Run) outlasts(s Sighting) bool {
	return r.end-r.recovering >= s.recovered && r.end-r.firstRestart >= s.age
}

// entered reports whether some machine of the run has entered a phase, or a later one.
func (r Run) entered(p Phase) bool { return p == Always || p == r.phase || r.phase == AfterRestart }

// count counts the runs that have a trait, and reports whether the trait tells failing runs from passing
// ones.
func count(s Sighting, failing, passing []Run) (_ Shared, ok bool) {
	lasting := ordered.Filter(passing, func(r Run) bool { return r.outlasts(s) })
	if s.moot || 2*len(lasting) <= len(passing) {
		return Shared{}, false
	}
	phase := s.since
	if s.Kind == Stack || s.Kind == Loss {
		phase = AfterRestart
	}
	passing = ordered.Filter(lasting, func(r Run) bool { return r.entered(phase) })
	if len(passing) == 0 {
		if s.Request == 0 && (s.Phase != Always || s.Kind == Site || s.Kind == Call || s.Kind == Stack) {
			return Shared{}, false
		}
		passing = lasting
	}
	shared := sharedBy(s, failing, passing)
	return shared, shared.tells()
}

// tells reports whether a trait tells failing runs from passing ones. If many passing runs have the trait,
// all failing runs must have it, and the difference must be significant. A stack is exempt from that, because
// it is always worth knowing where a crash came.
func (s Shared) tells() bool {
	switch failing, passing := share(s.Failing, s.OfFailing), share(s.Passing, s.OfPassing); {
	case failing < leastFailing || passing > manyPassing:
		return false
	case passing <= fewPassing || s.Kind == Stack:
		return true
	}
	return s.Failing == s.OfFailing && s.Significant()
}

// Common reports whether many passing runs have the trait too, so that it is not enough for the failure.
func (s Shared) Common() bool { return share(s.Passing, s.OfPassing) > fewPassing }

// Significant reports whether the difference between failing and passing runs is too large to be chance. It
// bounds the probability that so many runs with the trait would fail if the failing runs were drawn at
// random.
func (s Shared) Significant() bool {
	chance := 1.0
	for i := range s.Failing {
		chance *= share(s.Failing+s.Passing-i, s.OfFailing+s.OfPassing-i) * share(s.OfFailing-i, i+1)
	}
	return chance < byChance
}

func sharedBy(s Sighting, failing, passing []Run) Shared {
	return Shared{Sighting: s, Failing: having(failing, s.Trait), Passing: having(passing, s.Trait), OfFailing: len(failing), OfPassing: len(passing)}
}

func having(runs []Run, t Trait) int {
	return len(ordered.Filter(runs, t.In))
}

func share(part, all int) float64 { return float64(part) / float64(all) }

// strength is at most 1, for a trait of all failing runs and no passing one.
func (s Shared) strength() float64 {
	strength := share(s.Failing, s.OfFailing) - share(s.Passing, s.OfPassing)
	if (s.Kind == Site || s.Kind == Call) && !s.Own {
		strength -= plain
	}
	if s.fatal {
		strength -= symptom
	}
	return strength
}

// within returns how many callers of an interrupted function tell the runs apart as well as the function
// does. It counts up to the outermost such caller.
func within(s Shared, all []Shared) (callers int) {
	if s.Kind != Stack {
		return 0
	}
	for _, outer := range all {
		if outer.order == s.order && outer.strength() >= s.strength() {
			callers = max(callers, len(s.Callers)-len(outer.Callers))
		}
	}
	return callers
}

func bestOf(all []Shared) (best float64) {
	for _, s := range all {
		best = max(best, s.strength())
	}
	return best
}

// strongest leaves out the traits that are much weaker than the best one, except for stacks.
func strongest(all []Shared) []Shared {
	best := bestOf(all)
	return slices.DeleteFunc(all, func(s Shared) bool { return s.Kind != Stack && s.strength() < best-weaker })
}

// ofOneCrash keeps the stacks of only one crash: the first whose strength is close to that of the strongest
// stack. Among the goroutines of several crashes, one is always strongest by chance.
func ofOneCrash(all []Shared) []Shared {
	stacks := ordered.Filter(all, func(s Shared) bool { return s.Kind == Stack })
	least, first := bestOf(stacks)-weaker, time.Duration(math.MaxInt64)
	for _, s := range stacks {
		if s.strength() >= least {
			first = min(first, s.At)
		}
	}
	return slices.DeleteFunc(all, func(s Shared) bool { return s.Kind == Stack && s.At != first })
}

// telling orders the kinds by how much one of their traits says to a reader.
var telling = []Kind{Stack, Loss, Error, State, Log, Call, Site}

func byKind(a, b Shared) int { return slices.Index(telling, a.Kind) - slices.Index(telling, b.Kind) }

func byStrength(a, b Shared) int { return cmp.Compare(b.strength(), a.strength()) }

// byTime orders traits totally. Of the frames of one goroutine the innermost comes first, and its line
// before its function.
func byTime(a, b Shared) int {
	return cmp.Or(a.order-b.order, len(b.Callers)-len(a.Callers), cmp.Compare(b.Name, a.Name), cmp.Compare(a.Phase, b.Phase))
}

// oneOfEach keeps the best trait of each function, of each name, and of all stacks.
func oneOfEach(all []Shared) (kept []Shared) {
	slices.SortFunc(all, func(a, b Shared) int {
		return cmp.Or(byStrength(a, b), byKind(a, b), byTime(a, b))
	})
	had := map[Trait]bool{}
	for _, s := range all {
		key := Trait{Kind: s.Kind, Name: s.Name}
		switch s.Kind {
		case Stack:
			key.Name = ""
		case Site, Error, Call:
			key = Trait{Name: s.Func}
		}
		if !had[key] {
			kept = append(kept, s)
		}
		had[key] = true
		if s.Kind == Log { // it stands for the site that prints it
			had[Trait{Name: s.Func}] = true
		}
	}
	return kept
}

// foldErrors makes one suspect of an error and of what the functions on its stack do about it at once. The traits
// are in order of time.
func foldErrors(all []Shared) (kept []Shared) {
	for _, s := range all {
		i := slices.IndexFunc(kept, s.handles)
		switch {
		case i < 0:
			kept = append(kept, s)
		case s.Kind == Error:
			kept[i].Onward, kept[i].Own = append(kept[i].Onward, s.Sighting), kept[i].Own || s.Own
		}
	}
	return kept
}

// handles reports whether a trait is an earlier error on its way up the stack.
func (s Shared) handles(err Shared) bool {
	latest := err
	if n := len(err.Onward); n > 0 {
		latest.Sighting = err.Onward[n-1]
	}
	return err.Kind == Error && len(err.Callers) > 0 && s.Kind != Stack && s.Follows(latest) && s.IsIn(err.Frames())
}

// burst is how close in time the traits of one machine are that come from one event.
const burst = time.Millisecond

// Follows reports whether a trait comes at once after an earlier one, on the same machine.
func (s Shared) Follows(earlier Shared) bool {
	return s.Machine == earlier.Machine && s.At-earlier.At < burst
}

// Observed reports whether a trait only records what the harness has seen. Such a trait cannot be the cause.
func (s Shared) Observed() bool {
	if strings.HasPrefix(s.Printed, "--- FAIL: ") { // package testing has seen a panic
		return true
	}
	return s.Machine == scenario.Clients && (s.Kind == Log && s.Pos == "" || strings.Contains(s.Pos, "_test.go:"))
}

// markLikeliest marks the main suspect. That is the earliest of the strongest traits, or a trait of the
// same burst that is more telling or stronger. It returns false if all traits are only observations of the
// harness.
func markLikeliest(all []Shared) bool {
	unfit := Shared.Observed
	if slices.ContainsFunc(all, func(s Shared) bool { return !s.Observed() && s.OfPassing > 1 && s.Significant() }) {
		// That one passing run lacks a trait says little, but a lost write speaks for itself.
		unfit = func(s Shared) bool { return s.Observed() || s.OfPassing == 1 && s.Kind != Loss }
	}
	least := bestOf(slices.DeleteFunc(slices.Clone(all), unfit)) - alike
	strong := func(s Shared) bool { return !unfit(s) && s.strength() >= least }
	first := slices.IndexFunc(all, strong)
	if first < 0 {
		return false
	}
	best := first
	for i := first + 1; i < len(all); i++ {
		if strong(all[i]) && all[i].Follows(all[first]) && cmp.Or(byKind(all[i], all[best]), byStrength(all[i], all[best])) < 0 {
			best = i
		}
	}
	all[best].Likeliest = true
	return true
}

// shorten keeps Most traits: the likeliest, then the strong and telling ones that are early in their bursts.
// It prefers those of the failing operation.
func shorten(all []Shared) []Shared {
	cost := map[Trait]float64{}
	for i, s := range all {
		before := ordered.Count(all[:i], s.Follows)
		cost[s.Trait] = float64(slices.Index(telling, s.Kind)) + math.Log2(float64(1+before)) + (1-s.strength())/alike
		if s.Own && s.Text != Entered { // the branch that calls a function says more
			cost[s.Trait] /= 2
		}
		firstOfCall := s.Request != 0 && !slices.ContainsFunc(all[:i], func(earlier Shared) bool { return earlier.Request == s.Request })
		if s.Likeliest || s.Kind == Stack || firstOfCall {
			cost[s.Trait] = -1
		} else if s.Observed() {
			cost[s.Trait] = math.Inf(1)
		}
	}
	slices.SortStableFunc(all, ordered.By(func(a Shared) float64 { return cost[a.Trait] }))
	all = ordered.Head(all, Most)
	slices.SortFunc(all, byTime)
	return all
}
