// Package judge reads stored failures, and says of each whether it fails, is fixed, is known, or no longer
// applies. Every command that runs one asks [Judge.Decide]. They differ in the failures that they select, in
// the runs that they spend on each, and in how they report a [Verdict].
//
//	kinds.go     the kinds of stored failure: where each is kept, how it is read, and which runs judge it
//	scenario.go  a scenario in a file
//	judge.go     the judge, and what it adds to the runs of any kind
//	verdict.go   the results, and how the runs of a scenario add up to one
//	variants.go  changed forms of a scenario, in which an edit of the code may have left its failure
//	cluster.go   how those of a cluster share the runs
//	neighbors.go the scenario of a cluster at other visits, times and machines, and the order of all neighbors
//	places.go    the same at other places in the code
//	outage.go    the same with longer faults
//	follow.go    the scenario of a cluster at what has become of its places
//	redraw.go    the events of a library with other random numbers
//	nodes.go     the neighbors of a scenario of nodes
//	checks.go    whether the harness still has the check that a scenario expects
//	expect.go    the same for a scenario that does not name its check
//
// Package campaign writes and decodes failure.json, and hands the judge a [Record]. It saves the result there,
// so that ijongo status gets the record's [Standing] without a build.
//
// One failing run proves that a failure is there. One passing run proves nothing once the code has changed,
// because the same input then makes another run. [Failure.Runs] says how many further runs have to pass.
//
// A flaky input of a library is repeated until an unchanged bug is missed once in 1,000 times.
//
// A search judges the committed scenarios before its -time begins, and remembers a cluster's passes until the build
// changes. It makes one run of each failure that is already fixed.
//
// # Steps without an effect
//
// A scenario passes only if each step has had an effect with some seed. These are the exceptions:
//
//   - A heal, start, release or resume may be needless.
//   - So may any step of a corpus entry, or of converted bytes that are not shrunk.
//   - A fault of a link or a disk has to meet a packet or a call only if its step says "was felt". But jitter and
//     "only 3rd packet" have to delay a packet if a person has written the scenario, which then has none of the lines
//     machines, ready, fails and watch.
//
// The effect "succeeded" is not recorded during a fault of a cluster, where success may be the bug.
//
// # Neighbors
//
// Neighbors stay within the limits of the harness. For a cluster they get the runs that its rate can spare, or else
// up to two thirds more. For nodes they get at least half of the runs, and the runs double if a step has lost its
// effect.
//
// # The expected check
//
// Each annotation, each call of Forbid and each check of a workload counts by itself. The build finds the names in
// calls of Violated. If such a name is a variable, the other strings of the harness count as names too.
//
// Without a line "check", a cluster's expected text is looked up only if the scenario has a line "fails" or "run".
// Bundles and ijongo bisect assume that any message exists.
package judge
