// Package savedgoal keeps what a search has reached of a goal, as a regression test.
//
// [Save] chooses a few short scenarios that together hit all bins of the goal which the search has hit. They lie
// in testdata/goals/FuzzXxx/GOAL, with an index of the bins that each is there for. [Check] replays them, and
// says which of those bins the code no longer reaches.
//
// Of a suspicion only the last stage is kept, or the furthest that runs pass if it must never be complete. Its bins
// are named by their numbers, so that rewording a stage loses nothing.
//
// # Saving
//
// The index is goal.json. The scenarios of nodes are shrunk for up to a minute. If no run that passes has reached
// the goal, the command exits with 2. Scenarios that are already saved are candidates too, so a short search loses
// no bin. If one fails, the command changes nothing and exits with 1.
//
// # Checking
//
// A scenario that misses a bin gets up to 200 seeds, or 4 in a cluster. For a suspicion of nodes, a search of 800
// runs follows if the stage is missed, and always with never:
//
//   - If a run passes all stages and fails, the test fails.
//   - If the runs pass the saved stage, the test passes.
//   - If they stop earlier, as package stages expects after a fix, the test passes and names the stage. In a
//     cluster, this needs never.
//   - If they stop earlier in another way, or the suspicion is gone, the stage counts as a lost bin.
package savedgoal
