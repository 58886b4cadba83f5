// Package figure has what the search is measured on, and makes tables of the records.
//
// A [Figure] is some subjects, arms and a limit. The subjects are the small servers, which [Small] finds
// by their directories; real servers, which are listed in [Subjects] and in systems.csv; and etcd/raft, as
// it is or with a fault. A report has a [Column] of records for each arm, and compares them with the first.
//
// The annotations in ../steer/frozen, the bugs of real servers and their division into sets were fixed
// before the search was written. Changing them for a better figure would make the figure worthless.
// bench/README.md has the common method, and the methods of the published figures.
//
// # Figures of servers
//
// The figure bugs seeks bugs that were chosen because random search needed over 150 runs for them, which favors any
// other arm. Annotations that were added for a particular bug are left out, but some workloads were written with a bug
// in mind. etcd 13766 is left out of all means, because its fixed release has other bugs with the same symptom.
//
// The figure chains seeks bugs that need several rare steps. A model wrote their goals, in ../steer/frozen/protocol,
// from each protocol's description and without seeing the bugs.
//
// In the figure known, the arm aimed is told a function from the bug report, so it measures reproduction, not discovery.
//
// Where a fixed release exists, -sets fixed is the control.
//
// # Figures of etcd/raft
//
// The figures raft-bins, raft-goals, raft-depth and raft-bugs count the events of the specialized simulator, which are
// the same on every machine. Replayed events count, and events that a snapshot restores do not. The arm swarm is a
// random search that redraws the weights of event kinds for each run and tunes its length.
package figure
