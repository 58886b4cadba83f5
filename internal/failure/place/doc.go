// Package place finds what has become of the place of a trigger, after the code of a cluster has changed.
//
// It makes no runs. A [Survey] has the census of one run of today's code, and the outline of that code. From them
// [Survey.Follow] tells three cases apart:
//
//   - The place has moved, because a function was renamed, moved, extracted or inlined, or a statement was reworded.
//   - A fix has removed the state or the system call, and the code around it still runs.
//   - The code is still there, or may be, but the run does not reach it.
//
// In the first two cases other places stand in for the old one. In the third a scenario tests nothing, so the places
// that look like the old one may show its failure, but cannot make it pass. In doubt, it is the third case.
//
// A trigger that still comes may come while its code has nothing to do. [Survey.LaterWork] finds where it works.
package place
