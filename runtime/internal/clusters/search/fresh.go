//go:build go1.27

package search

import "github.com/ijongo/ijongo/runtime/internal/clusters/generate"

// freshRuns is a source that starts a new cluster for each run. It always has work.
type freshRuns func(*board) *generate.Plan

func (freshRuns) demand(*board) float64 { return 1 }

func (plan freshRuns) next(b *board) *request { return &request{plan: plan(b)} }

var (
	faults       = []generate.Scene{generate.Faults}
	someRequests = []generate.Scene{generate.Requests, generate.Requests, generate.Away}
)

// fresh returns the plan of a run on a new cluster. Its scenes are of faults or of requests, as the workload needs.
func (b *board) fresh(watch generate.Watch, injections int) *generate.Plan {
	p := &generate.Plan{Scenes: faults, Length: []float64{1, 2, 4, 8}[b.RNG.Intn(4)], Watch: watch, Injections: injections}
	if b.needsRequests() {
		p.Scenes, p.Requests, p.Length = someRequests, true, b.requestLength()
	}
	return p
}

// requestLength draws the length of a run of requests. It is shorter than a run of faults, because later scenes reuse
// the objects of earlier scenes, and may erase the damage there.
func (b *board) requestLength() float64 { return []float64{0.5, 1, 2, 4}[b.RNG.Intn(4)] }

// needsRequests reports whether a run is to have scenes of requests, and not of faults.
func (b *board) needsRequests() bool {
	return b.workload == generate.AllRequests || b.workload == generate.SomeRequests && b.RNG.Intn(2) == 0
}

// random injects many faults at random times. It is the cheapest way to find shallow bugs.
func random(b *board) *generate.Plan {
	p := b.fresh(generate.RareCalls, 0)
	p.Scenes, p.Requests = faults, false
	return p
}

// scatter injects at the states that have had the fewest injections. It plays no prefix and most damage lasts,
// so one recovery checks many injections.
func scatter(b *board) *generate.Plan {
	p := b.fresh(generate.States, []int{2, 4, 16}[b.RNG.Intn(3)])
	p.Sweeps = !b.Goal
	return p
}

// requests makes sequences of a few operations, with several options at once. It adds few faults to its scenes.
func requests(b *board) *generate.Plan {
	p := b.fresh(generate.RareStates, b.RNG.Intn(2))
	p.Scenes, p.Requests = []generate.Scene{generate.Requests, generate.Away, generate.Away}, true
	p.Length = b.requestLength()
	return p
}

// sites delays goroutines at many statements, each for a moment.
func sites(b *board) *generate.Plan { return b.fresh(generate.Sites, 32) }

// outage keeps a server away for longer than its timers, and injects at a rare state that results.
func outage(b *board) *generate.Plan {
	return &generate.Plan{
		Scenes: []generate.Scene{generate.Outage}, Length: 4, Long: true, Watch: generate.RareStates, Injections: 1, Quiet: b.RNG.Intn(3) > 0,
	}
}
