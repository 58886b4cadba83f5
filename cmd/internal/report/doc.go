// Package report words what the commands have found, for a person. Each report has its file, and builds a
// [doc.Document]. The command prints the result, and writes JSON itself.
//
// To add a section, write a function that adds to a [doc.Document], and call it from each form of the report. Pass
// the user's text as an argument, never in the format, because the writers escape and cut it.
//
// # Where the time goes
//
// "ijongo status DIR" divides the CPU time of the latest search of a cluster, without its build, into these lines:
//
//   - cpu: the time for searching, for comparing repeated runs, and for confirming and shrinking failures. If
//     failures take most of it, accept known bugs by their message, or lower -shrink.
//   - by phase: the time for each phase of a run. If the start is long, shorten the servers' first timeouts. If the
//     recovery is long, make the checks cheaper.
//   - by kind: the time for each mutator. Lower LongestOutage, -skip packages, or name a -goal.
//   - dearest runs: the runs that have cost most. One may be a livelock that no check notices.
//   - calls: the operations that steps have called. If one takes most calls, lower its weight.
//   - quiet faults: the faults during which no operation succeeded, not counting those of a Cluster.Client. They
//     leave a server nothing to catch up on. Add a workload, or shorten the clients' timeouts.
//   - live faults: the faults before which an operation has succeeded since the previous fault. Compare their rate
//     before and after a change of the harness.
//
// # Which annotations help
//
// The flag -why prints a row for each annotation, with these columns:
//
//   - STATES: the annotation's states. An ordinary fuzz function has ADMITTED instead, the inputs that were kept
//     because of the annotation.
//   - LED TO: the new states that followed the faults at the annotation. For an ordinary fuzz function, the runs
//     derived from its inputs that reached something new.
//   - COST: in a cluster, the annotation's share of the faults at states. For nodes, its share of the steps,
//     counted from each fault or operation at a state to the next. For an ordinary fuzz function, the share of the
//     search that was spent on the derived runs.
//   - VISITS: about how often a run passes the annotation, or for a set how many values a run has.
//
// For nodes, a failure's trigger is "needed" if the failure is clearly rarer with that step at a random moment.
package report
