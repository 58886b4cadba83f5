// Package stages follows how far runs get along a suspicion, in order to judge a regression test that comes from one.
//
// A fix often makes the last stages impossible, and so does a harness that no longer tests anything. The stages before
// tell them apart: a [Progress] takes the loss of a stage for a fix only if runs still come near that stage.
//
// A suspicion also says which failures are the same bug. So unlike other scenarios of nodes, its scenario can be followed
// by a search, which finds the bug on a second path that a fix has forgotten. Another bug of the same check does not
// count, unless its run passes all stages too.
//
// # Verdicts
//
// The search for the suspicion makes 800 to 2,000 seeded runs. Plain go test has no suspicions, and makes none.
//
//   - The exit code is 1 if a run passes all stages, and fails the expected check. "ijongo minimize" saves that
//     run.
//   - It is 0, with a line that names the stage, if no run passes the last stage, a middle stage whose code still
//     runs, or the last condition of the first stage. Triggers at the lost stages need not come, nor any in a
//     scenario that is not shrunk.
//   - It is 2 if the runs miss the first of several stages otherwise, or if the code of a middle stage no longer
//     runs.
//
// A cluster's scenario makes no search. Its trigger at a stage, such as "when votesTwice/3", is left out if the run
// passes the first stages, and the next one is the last or has a false condition.
package stages
