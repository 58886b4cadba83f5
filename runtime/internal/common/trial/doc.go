//go:build go1.27

// Package trial plans the runs by which a search earns the answer "held".
//
// A goal holds only once each kind of fault has followed its first stage, and the lasting kinds for as long as the
// harness allows. Random runs would need very long for that, because long faults are costly and therefore rare. So a
// search takes a run that has reached the goal and passed, the base, and repeats it with more faults. Such a run is a
// trial. A [Planner] says what each trial adds, and the engines of nodes and of clusters play its [Order].
//
// The trials of a base come in this order:
//
//  1. A fault that is in force during the stages lasts as long as it may. Most bugs of long faults need the stages
//     inside the fault, as when a write comes during a partition, and has expired at its end.
//  2. A missing long fault comes between the stages.
//  3. A long fault that is still missing comes after the last stage, where it cannot keep the run from the goal.
//
// Those of the second and third sort also get all brief faults that are missing. So about five trials earn an answer.
// Further trials get a tenth of the search, and vary the bases, the places and the durations.
//
// A stage may itself need a long fault, as when it waits for something to expire. So while no run has reached a
// suspicion, the furthest runs are its bases. They get the first sort of trial, and the further ones.
//
// A base is a poor start for some bugs, because its other requests use up the state that the bug needs, or repair the
// damage. So if the stages of a suspicion name a fault, its first six trials and half of the further ones are direct.
// They do without a base, and have only the faults and requests that the stages name.
package trial
