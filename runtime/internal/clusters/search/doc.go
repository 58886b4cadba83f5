//go:build go1.27

// Package search is the loop that searches a simulated cluster. It has two jobs. The sweep tries every simple thing
// once, and checks it; most real bugs need no more. For the bugs that need a chain of rare states, the search also
// goes on from such states. So a bug that needs twelve unlikely steps can be reached one step at a time, whereas a
// random search needs luck twelve times in the same run. A scenario grows to at most 400 steps. The loop is:
//
//	pick the arm that lacks most of its share of the cost          arms.go, shares.go
//	if it needs one, pick a rare feature and its cheapest scenario     package feature
//	play the plan; draw each further step while it runs                package generate
//	keep the scenario for each feature that is new, or now cheaper     package feature
//
// An arm is a name and a fixed weight for a source of plans. A source says itself whether it has work. There
// are six types of source:
//
//	fresh.go   runs of a new cluster
//	cases.go   the next open case of the sweep
//	rare.go    the scenario of a rare feature, and further steps
//	near.go    an edit of a scenario that the user has committed
//	stages.go  steps towards the next stage of a suspicion
//	goal.go    the episodes that lead to a goal
//
// Snapshots are a cache of the executor, so the loop does not know of them. It counts cost in scheduling
// steps and never in time, so one worker with a seed is deterministic while its snapshots fit in memory.
//
// # Mutators
//
// The shares depend on the number of operations, because a server with a large API runs most of its code only after
// the right calls.
//
//	random    injects many faults at random times, and some right after rare system calls
//	scatter   injects at the states that have had the fewest faults, first the kinds that they have not had
//	changes   makes some objects, and changes one argument at a time
//	calls     calls a few operations on one object: without a fault, while a server is away, or before a restart
//	gaps      delays goroutines at gaps and calls competing operations, so that what they have read gets out of date
//	sites     delays goroutines briefly at other statements
//	outage    keeps a server away for longer than its timers
//	near      plays an edit of a committed scenario, if there is one
//	revisit   plays the scenario of the state or gap with the fewest visits, and tries one of its open cases
//	inject    plays the scenario of a state, and adds the fault or operation that has been tried least there
//	continue  plays the scenario of a feature, and draws further steps
//	stages    plays the way to a stage of a suspicion, or starts a new cluster, and works towards the next stages
//	episodes  repeats and varies the steps that lead to a goal, if there is one
//
// An arm with little work, such as changes without an open case, leaves most of its share to the others. With
// -goal, only the states of that goal and the annotations that its stages name count as written (see package feature),
// and changes, gaps, sites and revisit are off. A suspicion can be wrong, so random and outage do not seek its stages.
//
// The search does not splice or trim scenarios, mutate them as bytes, or adapt the shares to finds. In measurements
// with few seeds, none of that finds bugs sooner.
//
// To add an arm, give it a row in arms.go. Keep it only if the search is worse without it, on real servers.
// The doc comment of bench says how to measure that.
//
// # Sizes of runs
//
//   - A heavy run may have much load and long waits, for bugs that need volume. Such runs get an eighth to a third of
//     the cost.
//   - A lean run has little load, and calls a costly operation less often. On a cheap cluster, all other runs are
//     lean.
//   - A short run has still less load, and its steps cost about as much as its checks. The other runs are short if
//     the start is costly and the mean run exceeds 20,000 steps.
//
// Most short runs begin at the snapshot of a working cluster, whose seed and settings change after about 15 runs. A
// run with faults during the start has a cluster of its own. Every run still replays from its scenario alone.
package search
