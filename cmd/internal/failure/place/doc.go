// Package place finds what has become of the place of a trigger, after the code of a cluster has changed.
//
// A [Survey] has the census of one run of today's code, and the outline of that code. From them
// [Survey.Follow] tells three cases apart:
//
//   - The place has moved, because a function was renamed, moved, extracted or inlined, or a statement was reworded.
//   - A fix has removed the state or the system call, and the code around it still runs.
//   - The code is still there, or may be, but the run does not reach it.
//
// In the first two cases other places replace the old one. In the third a scenario tests nothing, so the places
// that look like the old one may show its failure, but cannot make it pass. In doubt, it is the third case.
//
// A trigger that still comes may come while its code has nothing to do. [Survey.LaterWork] finds where it works.
//
// # What becomes of a step
//
// Only a scenario with a line "fails" or "run" is followed, because any other scenario may have a typo.
//
//   - If its place has moved, the step acts at each place that may be the old one.
//   - If its state or system call is gone, the step acts at other places in that function.
//   - If another goroutine now makes the system call, the step waits for the former callers, and then for the call.
//   - If the step waits for an unreachable annotation that is no longer violated, it is left out.
//   - If its code does not run within four times the scenario's timeout, the scenario no longer applies.
//
// A missing function may have been renamed to any similar function. So if a similar function does not run, the
// scenario can fail but cannot pass. That is always so in a bundle, and in a dependency that is not instrumented.
package place
