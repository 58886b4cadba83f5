// Package deep has the bugs of the figures that measure how much sooner annotations find a bug in a library.
//
// FIGURE.tsv has a row for each [Bug] of a figure, and libraries.tsv one for each [Library].
//
// LIBRARY.rules has the bugs of a library, in the format of package mutant. A build costs more than a search, so all
// rules are applied to one copy, in their order, and the variable PLANTED_BUG=NAME turns one bug on:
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
// The directory liars has the rules for harnesses with a faulty node.
package deep
