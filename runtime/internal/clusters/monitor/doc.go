//go:build go1.27

// Package monitor is the memory through which a search watches the states of a run in progress. The
// search says which states it knows ([Known]) and which it wants ([Wants]). The machines note their
// visits in the [Monitor], and the search reads those whenever the run pauses.
//
// The last step of such a run is open: it has a time, but the first wanted visit before that time
// claims the step, and makes itself its trigger. No earlier visit of the same state can have come since
// the step before, because that would have been wanted too. So the run is the one that "when STATE"
// makes, and its replay needs no monitor.
//
// What the machines call must not allocate or take simulated time. That rules out the hash functions
// of package probe, which note their arguments in a run of a search.
package monitor
