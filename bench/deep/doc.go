// Package deep has the bugs of the figures that measure how much sooner annotations find a bug in a library.
//
// FIGURE.tsv has a row for each [Bug] of a figure, and libraries.tsv one for each [Library].
//
// LIBRARY.rules has the bugs of a library, in the format of package mutant. A build costs more than a search, so all
// rules are applied to one copy, in their order, and the variable PLANTED_BUG names the bugs that are on:
//
//	mutant no-log-check-before-vote
//	file library/raft.go
//	find "r.raftLog.isUpToDate(candLastID)"
//	replace "(BUG || r.raftLog.isUpToDate(candLastID))"
//
// A path begins with library/, harness/ or simulator/. BUG is true if the rule's bug is on. The rule of a real bug adds
// a fix or a workaround under !BUG, so the copy passes without the variable. The rule named "always" is not a bug: it
// turns off the checks of inner state, so that only harm to a client counts. A bug without a rule is always on, and
// its row has a pattern that identifies it.
//
// LIBRARY.ijon, if it exists, replaces the annotations of the harness. It was written without knowledge of the bugs.
// The scenario witnesses/NAME.scenario fails with a bug, and passes if its rule is off.
//
// # The figure real
//
// Each bug is in a release, or is a public fix reverted. Each harness has at most 15 annotations, which aim at no
// bug. A find counts only if the same input passes that check with the bug off. In an unmodified release, settings
// and a pattern of the failure identify the bug instead.
//
// Each bug has cost both random and swarm over a CPU second for a find, in a few short campaigns. One of them found
// it, or it has a witness. In order of cost, a library's bugs alternate between the sets tuning and reported. The
// base of a speedup is the faster random search on the set. These commands replay the witnesses, and tune the search:
//
//	go test ./bench/deep -witnesses $(which ijongo)
//	go run ./bench search real -sets tuning -first 1 -arms default,without-chains
//
// # The figure deep
//
// This figure compares more engines, on a table that also has mistakes from papers. Its bugs cost over 3 CPU seconds
// when it was frozen, and random was tuned further afterwards. The arms and their limits in CPU seconds are:
//
//	default, random  3  with and without annotations
//	edges            1  a search of bytes, guided by edges
//	simulator        1  the specialized simulator, without its checks of inner state
//	gofuzz           1  go test -fuzz, which takes no seed and cannot run hashicorp/raft
//	afl              1  AFL++ 5, which $IJONGO_AFL_FUZZ names, with ijongo's mutator
//
// The script testdata/afl/get-5.02c.sh gets that AFL++. The flag -cpu scales all limits. A speedup counts the base
// only up to the arm's limit.
//
// # The figure suspicions
//
// Each bug is in a release, or is a public fix reverted, and has a rule and a witness. Random search has not found it
// with the seeds 1 and 2, in 60 CPU seconds each. Bugs that another figure has are in the set tuning. Of the others,
// those whose names have the smallest SHA-256 make up the set reported. Random bytes were not screened, because they
// are slower than random steps in the figure real.
//
// The bugs of a set that have the same library and settings share their campaigns, as in Magma. All are on, and a
// failure counts for a bug if it replays with that bug alone, and not without it.
//
// The arm suspicion has one bug on, and seeks the goal "suspected" of a further sidecar. A model wrote that sidecar from
// suspicions/NAME/report.txt, the faulty source and the harness. It saw neither the fix nor a scenario, but may have
// met a public bug in its training. Its wordings are 1.ijon to at most 4.ijon in that directory. Before each refinement
// it saw the funnel of a search of five CPU seconds. The arm uses the last wording, and each of its campaigns is charged
// the time of those searches. This command makes such a search for the second wording, whose charge is five seconds:
//
//	go run ./bench search suspicions -sets tuning -only torn-vote -arms suspicion -first 1 -seeds 1 -cpu 10s
//
// No stage may be true only with the bug, since it would act as an invariant. By another model's reading of the fixes,
// that holds for all reported bugs. It does not for sole-voter-reads and elected-twice, whose rules turn on a workaround
// of the harness that prevents a stage.
//
// An arm such as suspicion-without-restarts leaves out a part of the search; see wire.NodesMechanisms.
//
// # The figure liars
//
// The directory liars has the rules for harnesses with a faulty node. These copies keep the annotations of their
// examples.
//
// # The figure sessions
//
// The directory sessions undoes a fix of smux and one of yamux, in the releases that their examples use. Only a check
// during a fault or after a close sees these bugs. The searches get no settings, and go on past the other bugs.
package deep
