// Package summary says what a search has tested, what it has not, and what would most improve its harness.
//
// [Of] makes the rows of a summary from the last report of a search. The terminal, the Markdown comment and the
// HTML page all show those rows: [doc.Sheet.Short] as much of them as fits on a screen, and the others all.
// [Advice] is the first rule of a table that applies.
//
// # Rows
//
//	runs         the number of runs, and how many of them the checks could not decide
//	faults       how many steps injected each kind of fault; a step with a window is not counted,
//	             because it may inject nothing
//	states       the faults at each state, and for nodes also the operations there
//	operations   the operations by outcome; for nodes, how many requests were answered and rejected
//	checks       the checks, and the servers that each final check reads
//	tolerated    what would have failed a run of a cluster or was not checked, and why
//	excused      why the recovery of nodes was not checked
//	code         the share of the edges of the code under test that have run, and the functions
//	             that never ran
//	annotations  what each annotation has seen, in a search of bytes or nodes
//	bins         how many bins are covered
//	goals        the bins that each goal has hit, and its nearest holes; with -goal, only that goal
//	new          whether the last quarter of the runs has reached anything new; with -goal, only
//	             that goal counts
//	improve      the change that would most improve the harness, or with -goal its answer
//
// Only a cluster has these rows:
//
//	edits        the edits of the user's scenarios that were tried
//	settings     how many clusters were started with each value of a setting
//	writes       too few calls wrote to a disk to show which operations change state
//	errors       the errors of all operations, grouped by the end of their message
//	sweep        how many of the simple cases have been tried, and about how long the rest will take
//	crosses      the bins that were hit in annotations and in automatic crosses
//	timers       the servers' timers of at least four seconds that no outage has outlasted; the code
//	             that handles their expiry may be untested
//
// In the row "states", "crashes 7 (5 of 5 values)" means that seven faults came at the annotation crashes, and that
// each of its values had one.
//
// A final check reads a server if any reply comes during the check, even an error, in more than one run of twenty.
// A check that looks only at memory reads no server.
//
// An operation changes state if servers write to their disks for at least a third of its successes. If the
// simulator cannot follow requests to the disk, the search goes by the messages between servers, or else counts
// every operation.
//
// The search of a cluster leaves out faults that no run so far could have felt, such as jitter on an unused link or
// a reset without TCP. The row "faults" lists these kinds as "not injected yet".
//
// In a case of the sweep, "without cfg.MaxAge" is an update that removes this option, and "cfg.MaxAge=5s after 1s"
// is an update that replaces its value.
//
// The summary at the end of a search has at most 20 lines.
package summary
