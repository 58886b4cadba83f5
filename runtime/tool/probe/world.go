//go:build go1.27

package probe

// A World is what a simulator knows about a run and this package does not. The simulator
// runs one goroutine at a time.
type World struct {
	Seed     func() uint64          // of the run; the same in all its processes
	Instant  func() uint64          // differs between machines, and between times
	Awaits   func(name string) bool // whether a fault waits for a [NamedVisit] of this name
	Injected func(Details) bool     // whether an assertion is about an error that was injected
	Aside    func(func())           // calls a function in no simulated time, with no effect on what is drawn
	Monitor  func(Obligation)       // checks [Eventually] for all processes of the run; may be nil
	Event    func() uint32          // is the function of [Clock], in no simulated time; may be nil
	Sites    *SiteCounters

	// Unchecked is told why a check of the run may miss a violation, and what to change. It may be nil.
	Unchecked func(why string)
}

// world is nil outside of a simulator.
var world *World

// Simulate says that this process is part of a simulated run. Call it between runs.
func (Run) Simulate(w *World) {
	if world, siteCounters = w, nil; w != nil {
		siteCounters = w.Sites
	}
}

// Seeded reports whether random numbers have to come from [Rand] for a run to replay. In a
// simulator all sources are deterministic, and without an engine none has to be.
func Seeded() bool { return on && world == nil }
