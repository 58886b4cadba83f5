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
//	neighbors.go the scenario of a cluster at other places, visits, times and machines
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
package judge
