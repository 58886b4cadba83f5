//go:build go1.26

package mutator

import (
	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/feature"
	"github.com/ijongo/ijongo/runtime/internal/generate"
)

// A Mutator is one way to plan a run.
type Mutator struct {
	Name string

	// Weights are its shares of the cost, by the workload of the cluster.
	Weights [generate.AllCalls + 1]float64

	// Suits reports whether it can start from a feature. It is nil if the mutator starts a new cluster.
	Suits func(*feature.Feature) bool

	Plan func(Input) *generate.Plan

	// Sweeps are the lists whose cases it tries. Its share shrinks as they end.
	Sweeps []generate.List

	Delays  bool // it delays goroutines at sites
	Goals   bool // it needs a goal
	Outages bool // it needs a cluster that allows them
}

// An Input is what a mutator plans from.
type Input struct {
	*mutate.RNG
	Workload generate.Workload
	From     *feature.Feature // or nil
	Goal     bool             // the user has said where to look
	Turn     string           // the goal whose turn it is, or ""
}

// The names of two mutators.
const (
	Random = "random" // a search without feedback uses it
	Near   = "near"   // it edits the user's scenarios as a whole (package near), and so has no Plan
)

type lists = []generate.List
type weights = [generate.AllCalls + 1]float64

// All are the mutators. Their weights are for a cluster without calls, with only those of its clients, with
// some moves, and with many.
var All = []Mutator{
	{Name: Random, Weights: weights{30, 30, 24, 6}, Plan: random},
	{Name: "scatter", Weights: weights{24, 22, 18, 10}, Plan: scatter},
	{Name: "changes", Weights: weights{0, 2, 10, 40}, Plan: changes, Sweeps: lists{generate.Changes}},
	{Name: "calls", Weights: weights{0, 4, 14, 18}, Plan: calls},
	{Name: "gaps", Weights: weights{5, 5, 6, 10}, Plan: gaps, Sweeps: lists{generate.Rivals}, Delays: true},
	{Name: "sites", Weights: weights{8, 8, 6, 2}, Plan: sites, Delays: true},
	{Name: "outage", Weights: weights{8, 8, 6, 4}, Plan: outage, Outages: true},
	{Name: Near, Weights: weights{5, 5, 5, 5}},
	{Name: "revisit", Weights: weights{12, 12, 8, 4}, Plan: revisit, Sweeps: lists{generate.Places, generate.Rivals}, Suits: hasTrigger},

	{Name: "inject", Weights: weights{30, 28, 22, 20}, Plan: inject, Suits: hasTrigger},
	{Name: "continue", Weights: weights{2, 3, 5, 5}, Plan: goOn, Suits: func(*feature.Feature) bool { return true }},
	{Name: "episodes", Weights: weights{60, 60, 60, 60}, Plan: episodes, Goals: true},
}

// Climbs reports whether the mutator follows the corpus, and is no part of the sweep.
func (m *Mutator) Climbs() bool { return m.Suits != nil && m.Sweeps == nil || m.Goals }

func hasTrigger(f *feature.Feature) bool { return f.Entry.Waits }

// Lists of scenes.
var (
	faults    = []generate.Scene{generate.Faults}
	someCalls = []generate.Scene{generate.Calls, generate.Calls, generate.Away}
)

// fresh returns the plan of a new cluster with some watch. Its scenes are those that make the servers work.
func (in Input) fresh(watch generate.Watch, injections int) *generate.Plan {
	p := &generate.Plan{Profile: generate.Profile{Scenes: faults, Length: []float64{1, 2, 4, 8}[in.Intn(4)], Watch: watch, Injections: injections}}
	if in.needsCalls() {
		p.Scenes, p.Calls, p.Length = someCalls, true, in.callLength()
	}
	return p
}

// callLength draws the length of a run of calls. Its later scenes find their objects used, and may erase what
// the earlier ones have broken, so it is shorter than one of faults.
func (in Input) callLength() float64 { return []float64{0.5, 1, 2, 4}[in.Intn(4)] }

// needsCalls reports whether a run is to have scenes of calls, and not of faults.
func (in Input) needsCalls() bool {
	return in.Workload == generate.AllCalls || in.Workload == generate.SomeCalls && in.Intn(2) == 0
}

// random injects many faults at random times. It is the cheapest way to find shallow bugs.
func random(in Input) *generate.Plan {
	p := in.fresh(generate.RareCalls, 0)
	p.Scenes, p.Calls = faults, false
	return p
}

// scatter injects at the states that have had the fewest injections. It plays no prefix and most damage lasts,
// so one recovery checks many injections.
func scatter(in Input) *generate.Plan {
	p := in.fresh(generate.States, []int{2, 4, 16}[in.Intn(3)])
	p.Sweeps = !in.Goal
	return p
}

// changes calls operations with one changed argument each, and leaves what they have done for the checks.
func changes(Input) *generate.Plan {
	return &generate.Plan{Profile: generate.Profile{Scenes: []generate.Scene{generate.OneByOne}, Calls: true, Faultless: true}}
}

// calls makes sequences of a few operations, with several options at once. It has few faults but those of its scenes.
func calls(in Input) *generate.Plan {
	p := in.fresh(generate.RareStates, in.Intn(2))
	p.Scenes, p.Calls = []generate.Scene{generate.Calls, generate.Away, generate.Away}, true
	p.Length = in.callLength()
	return p
}

// gaps delays goroutines between two critical sections, and makes many calls meanwhile.
func gaps(in Input) *generate.Plan {
	p := in.fresh(generate.Gaps, 8)
	if p.Calls {
		p.Scenes = []generate.Scene{generate.Calls}
	}
	return p
}

// sites delays goroutines at many statements, each for a moment.
func sites(in Input) *generate.Plan { return in.fresh(generate.Sites, 32) }

// outage keeps a server away for longer than its timers, and injects at what comes of that.
func outage(in Input) *generate.Plan {
	return &generate.Plan{Profile: generate.Profile{
		Scenes: []generate.Scene{generate.Outage}, Length: 4, Long: true, Watch: generate.RareStates, Injections: 1, Quiet: in.Intn(3) > 0,
	}}
}

// episodes repeats the steps that lead to the states of a goal, and edits them to reach its holes. Some runs
// also inject at the rare ones.
func episodes(in Input) *generate.Plan {
	p := &generate.Plan{Profile: generate.Profile{Scenes: []generate.Scene{generate.Episodes}, Length: 8, Long: true, Goal: in.Turn, Calls: true, Faultless: true}}
	if in.Intn(6) == 0 {
		p.Watch, p.Injections = generate.RareStates, 2
	}
	return p
}

// from returns a plan that plays the whole scenario of the feature.
func (in Input) from() *generate.Plan {
	return &generate.Plan{Prefix: in.From.Prefix(), Unplayed: in.From.Entry.Unplayed, Profile: generate.Profile{Related: true}}
}

// inject tries the next fault or call at a state, and goes on at the rare states that follow. So a chain of
// rare steps costs their sum, and not their product.
func inject(in Input) *generate.Plan {
	p := in.from()
	p.At, p.Watch, p.Injections, p.Thrifty = in.From, generate.RareStates, []int{0, 1, 1, 3}[in.Intn(4)], true
	switch {
	case in.From.IsRecord() && in.Intn(4) > 0:
	case in.Workload >= generate.SomeCalls:
		p.Scenes = []generate.Scene{generate.FewCalls}
	case in.Intn(3) == 0 || in.Goal:
		p.Scenes, p.Watch, p.Injections = faults, generate.States, 8
	}
	return p
}

// revisit tries an open case of a place or a gap, and open cases of the places or gaps that follow.
func revisit(in Input) *generate.Plan {
	p := in.from()
	p.At, p.Watch, p.Injections, p.Sweeps = in.From, generate.States, in.Intn(4), true
	if in.From.Kind == feature.Gap { // a fault at a place could erase what the rivals have broken
		p.Watch = generate.Gaps
	}
	return p
}

// goOn draws further scenes after a feature, mostly of the operations that have led to it.
func goOn(in Input) *generate.Plan {
	p := in.from()
	p.Scenes, p.Related = faults, in.Intn(4) > 0
	if in.needsCalls() {
		p.Scenes = someCalls
	}
	return p
}
