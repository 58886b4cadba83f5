// Package repro runs a failing input again, with variations: to measure how often it
// fails, and to shrink it. It needs only a [Runner], so a campaign can use it. Package stored finds
// and builds the target of an input on disk, and package engine chooses among the functions here.
//
// One run proves that a failure exists, and nothing once the code has changed: the same input is then another
// run. What lasts is the [lab.Rate] at which similar inputs fail. For a scenario, similar inputs differ in their
// seeds. For a byte input, they are its mutants.
//
// [ShrinkBytes] removes parts (bytes.go), and varies a library's events to remove more (vary.go).
// [ShrinkNodes] does both for the steps of a scenario, and edits in between (nodes_shrink.go).
//
// A long scenario of nodes is first cut down (nodes_thin.go), which may replace it by a new run with the same settings
// and the same failure. A short one loses a trigger only if its step fails as well without any cue, or if the trigger
// does not come. Shrinking the flaky input of a library may lose about a quarter of its rate.
//
// [ShrinkCluster] is a search for a short scenario with a high rate, in two stages:
//
//	thin.go      leaves out the operations that a long run does not need, all their calls at once
//	reduce.go    bisects the failing run for the steps that it needs; one failing probe is proof
//	ways.go      tries these on a new cluster, at the states that anchor.go finds around them
//	race.go      replaces a race that came by luck with delays
//	crash.go     names what a power cut loses, and the disk call after which a crash comes
//	late.go      replaces jitter by the packets that have to be late; jitter.go drops or narrows it otherwise
//	improve.go   edits the few steps that are left; trial.go compares the edits by their rates
//	amplify.go   has the edits for a higher rate, with roles.go; simplify.go those for a plainer text
//	weaken.go    replaces a step by a weaker one that fails as often
//	haste.go     gives candidates less time to recover, and confirms results with all of it
//	passes.go    counts what each kind of edit costs and gains, and tries the best ones first
//
// A scenario is edited without the settings and arguments that have their first value, and is stored with all
// of them. values.go converts between the two forms.
//
// Every result has failed in a run of its own, so the search can stop at any time. It keeps to
// the faults that the harness lets a search choose, unless the input does not. Its runs are bounded
// and have fixed seeds: without a deadline the result depends only on the input and the number of lanes.
//
// An edit may turn the failure into another one of the same check and message that needs fewer of the
// same moves. A failure that needs much luck may end with a rate near 0.
package repro
