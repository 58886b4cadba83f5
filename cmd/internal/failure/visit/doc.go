// Package visit reads which states a run of a cluster has visited, and writes the triggers that wait for such visits.
// It makes no run.
//
// A [Log] has the visits of one run, and the times of its steps. For example, if a kill at 1.003s came right after
// machine b became the leader, that visit is an [Anchor] of the kill, and [Log.Cued] turns the step into
//
//	when role becomes Leader: after 3ms, kill it
//
// Shrinking uses that to replace times by states. A [Cue] lists the places near a step's trigger, to which a
// replay can move the step after the code has changed.
package visit
