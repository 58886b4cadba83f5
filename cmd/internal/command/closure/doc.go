// Package closure keeps what a search has reached of a goal, as a regression test.
//
// [Save] chooses a few short scenarios that together hit all bins of the goal which the search has hit. They lie
// in testdata/goals/FuzzXxx/GOAL, with an index of the bins that each is there for. [Check] replays them, and
// says which of those bins the code no longer reaches.
//
// Of a suspicion only the last stage is kept, or the furthest that runs pass if it must never be complete. Its bins
// are named by their numbers, so that rewording a stage loses nothing.
package closure
