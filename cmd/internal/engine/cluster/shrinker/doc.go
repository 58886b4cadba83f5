// Package shrinker has the passes that shrink the scenario of a cluster, in the loop of package failure/shrink.
//
// [Shrink] searches for a short scenario with a high rate. It first removes most steps, and then edits the rest:
//
//	thin.go     leaves out the operations that a long run does not need, all their requests at once
//	reduce.go   bisects the failing run for the steps that it needs; one failing probe is proof
//	ways.go     tries these on a new cluster, at the states that package visit finds around them
//	race.go     replaces a race that came by luck with delays
//	crash.go    names what a power cut loses, and the disk call after which a crash comes
//	late.go     replaces jitter by the packets that have to be late
//	jitter.go   drops or narrows jitter otherwise
//	improve.go  edits the few steps that are left
//	trial.go    compares the edits by their rates
//	amplify.go  has the edits for a higher rate, with roles.go
//	simplify.go has the edits for a plainer text
//	weaken.go   replaces a step by a weaker one that fails as often
//	haste.go    gives candidates less time to recover, and confirms results with all of it
//
// The rate of a scenario is the share of seeds with which it fails. A change to the code acts much like a new seed,
// so a scenario with a low rate soon stops finding its bug. Shrinking therefore also raises the rate, for example by
// waiting for a state instead of a time.
//
// The search keeps to the faults that the harness lets a search choose, unless the input does not. Its runs are bounded
// and have fixed seeds: without a deadline the result depends only on the input and the number of lanes.
//
// An edit may turn the failure into another one of the same check and message that needs fewer of the same moves. A
// failure that needs much luck may end with a rate near 0.
package shrinker
