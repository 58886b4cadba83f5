// Package judge reads stored failures, and says of each whether it fails, is fixed, is known, or no longer
// applies. Every command that runs one asks [Judge.Decide]. They differ in the failures that they select, in
// the runs that they spend on each, and in how they report a [rules.Verdict].
//
//	kinds.go     the kinds of stored failure: where each is kept, how it is read, and which runs judge it
//	scenario.go  a scenario in a file
//	judge.go     the judge, and what it adds to the runs of any kind
//	redraw.go    the events of an input with other random numbers
//	checks.go    whether the harness still has the check that a scenario expects
//	expect.go    the same for a scenario that does not name its check
//
// Package campaign writes and decodes failure.json, and hands the judge a [Record]. It saves the result there,
// so that ijongo status gets the record's [Standing] without a build.
//
// Package runtime/tool/scenario/rules turns runs into a verdict, and package engine makes the runs that a kind of
// target needs for that. [Failure.Runs] says how many further runs have to pass.
//
// A flaky input of bytes or nodes is repeated until an unchanged bug is missed once in 1,000 times.
//
// A search judges the committed scenarios before its -time begins, and remembers a cluster's passes until the build
// changes. It makes one run of each failure that is already fixed.
//
// To add a kind of stored failure, list it in kinds.go, and its exit codes in testdata/script/judge.txtar.
//
// # The number of runs
//
// Let p be the lower bound of a failure's recorded rate (Wilson, 95%). A bug that is still there passes n runs with
// a chance of at most (1 − p)ⁿ. Each command chooses the least n that brings this chance below its miss rate, which
// docs/reference/failures.md gives together with the minimum of n.
//
// Without a recorded rate, n is the minimum. It is at most 100 for a cluster and 1,000 for nodes, or ten times that
// in ijongo confirm. Variations of the steps take further runs, and for a cluster they need an n of 10 or more.
//
// # The expected check
//
// Each annotation, each call of Forbid and each check of a workload counts by itself. The build finds the names in
// calls of Violated. If such a name is a variable, the other strings of the harness count as names too.
//
// A name that is passed to Violated has to be in the source, at least as a format. Without a line "check", the
// expected text has to be a part of a check's name or of a cluster's error message.
//
// Without a line "check", a cluster's expected text is looked up only if the scenario has a line "fails" or "run".
// Bundles and ijongo bisect assume that any message exists.
package judge
