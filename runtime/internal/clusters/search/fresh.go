//go:build go1.26

package search

import "github.com/ijongo/ijongo/runtime/internal/clusters/generate"

// freshRuns is a source that starts a new cluster for each run. It always has work.
type freshRuns func(*board) *generate.Plan

func (freshRuns) demand(*board) float64 { return 1 }

func (plan freshRuns) next(b *board) *request { return &request{plan: plan(b)} }

var (
	faults    = []generate.Scene{generate.Faults}
	someCalls = []generate.Scene{generate.Calls, generate.Calls, generate.Away}
)

// fresh returns the plan of a run on a new cluster. Its scenes are of faults or of calls, as the workload needs.
func (b *board) fresh(watch generate.Watch, injections int) *generate.Plan {
	p := &generate.Plan{Profile: generate.Profile{Scenes: faults, Length: []float64{1, 2, 4, 8}[b.RNG.Intn(4)], Watch: watch, Injections: injections}}
	if b.needsCalls() {
		p.Scenes, p.Calls, p.Length = someCalls, true, b.callLength()
	}
	return p
}

// callLength draws the length of a run of calls. It is shorter than a run of faults, because later scenes reuse the
// objects of earlier scenes, and may erase the damage there.
func (b *board) callLength() float64 { return []float64{0.5, 1, 2, 4}[b.RNG.Intn(4)] }

// needsCalls reports whether a run is to have scenes of calls, and not of faults.
func (b *board) needsCalls() bool {
	return b.workload == generate.AllCalls || b.workload == generate.SomeCalls && b.RNG.Intn(2) == 0
}

// random injects many faults at random times. It is the cheapest way to find shallow bugs.
func random(b *board) *generate.Plan {
	p := b.fresh(generate.RareCalls, 0)
	p.Scenes, p.Calls = faults, false
	return p
}

// scatter injects at the states that have had the fewest injections. It plays no prefix and most damage lasts,
// so one recovery checks many injections.
func scatter(b *board) *generate.Plan {
	p := b.fresh(generate.States, []int{2, 4, 16}[b.RNG.Intn(3)])
	p.Sweeps = !b.Goal
	return p
}

// calls makes sequences of a few operations, with several options at once. It adds few faults to its scenes.
func calls(b *board) *generate.Plan {
	p := b.fresh(generate.RareStates, b.RNG.Intn(2))
	p.Scenes, p.Calls = []generate.Scene{generate.Calls, generate.Away, generate.Away}, true
	p.Length = b.callLength()
	return p
}

// sites delays goroutines at many statements, each for a moment.
func sites(b *board) *generate.Plan { return b.fresh(generate.Sites, 32) }

// outage keeps a server away for longer than its timers, and injects at a rare state that results.
func outage(b *board) *generate.Plan {
	return &generate.Plan{Profile: generate.Profile{
		Scenes: []generate.Scene{generate.Outage}, Length: 4, Long: true, Watch: generate.RareStates, Injections: 1, Quiet: b.RNG.Intn(3) > 0,
	}}
}
