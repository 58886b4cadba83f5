// Package shrink looks for a smaller input with the same failure. Package engine chooses among [Bytes], [Nodes] and
// [Cluster].
//
// All three share one loop (loop.go). An engine has a list of passes. A pass edits the best input, and hands each
// candidate to the function accept, which checks the budget, runs the candidate, judges it, and keeps it if it is
// better. Every result has failed in a run of its own, so the search can stop at any time.
//
// To add a pass, write it in a file of its engine, and add it to the list in bytes.go, nodes.go or cluster.go. An edit
// that other packages need too belongs in package runtime/tool/scenario/edit. Keep the pass only if it shortens the
// failures of real servers for few runs: "ijongo minimize -json" reports the runs and the gain of each pass.
//
// # Bytes and nodes
//
// [Bytes] removes parts of an input, and varies its events to remove more (bytes_vary.go). [Nodes] does both for the
// steps of a scenario, and edits single steps in between (nodes_edit.go).
//
// A long scenario of nodes is first cut down (nodes_thin.go), which may replace it by a new run with the same settings
// and the same failure. A short one loses a trigger only if its step fails as well without any cue, or if the trigger
// does not come. Shrinking a flaky input may lose about a quarter of its rate (flaky.go).
//
// # Clusters
//
// [Cluster] searches for a short scenario with a high rate. It first removes most steps, and then edits the rest:
//
//	cluster_thin.go     leaves out the operations that a long run does not need, all their requests at once
//	cluster_reduce.go   bisects the failing run for the steps that it needs; one failing probe is proof
//	cluster_ways.go     tries these on a new cluster, at the states that package visit finds around them
//	cluster_race.go     replaces a race that came by luck with delays
//	cluster_crash.go    names what a power cut loses, and the disk call after which a crash comes
//	cluster_late.go     replaces jitter by the packets that have to be late
//	cluster_jitter.go   drops or narrows jitter otherwise
//	cluster_improve.go  edits the few steps that are left
//	cluster_trial.go    compares the edits by their rates
//	cluster_amplify.go  has the edits for a higher rate, with cluster_roles.go
//	cluster_simplify.go has the edits for a plainer text
//	cluster_weaken.go   replaces a step by a weaker one that fails as often
//	cluster_haste.go    gives candidates less time to recover, and confirms results with all of it
//	passes.go           counts what each kind of edit costs and gains, and tries the best ones first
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
package shrink
