// Package causes tells the failures of a cluster apart. Package failure/cause defines the terms.
//
// cause.go finds a cause, compare.go compares two, and ascribe.go finds the cause of a further run.
//
// # Causes
//
// A move stands for its family: a partition for block and drop, a disk error for a full disk, and a kill for
// any crash. A powercut, stop or wipe is a kill if that fails as well, and a delay that only keeps a
// machine at its state for the next move is that move at the state. Detail adds how soon
// after its state each move has to come, and the rare traits: those that failing runs share and
// passing ones lack (package trait), but for the last 5 ms before the violation. Jitter is the move "slow", and so is
// any number of late packets in a row.
//
// Two failures are one bug if they fail the same check with like messages, and
//
//   - the failing runs of each make the moves of the other at its states; or each needs one move, and at the same state; or
//     the runs of one that has no states hit those of the other, and it is not known to need more; or
//   - more than half of the rare traits of each are in the runs of the other; unless they need crashes at different
//     states, which share the code that recovers.
//
// They are two bugs all the same if both have rare traits, and the runs of neither have any of the other's.
//
// A comparison costs a shrunk scenario and some 100 runs. [Finder.Ascribe] costs two: a failing run has a
// known cause if it has its check and message, makes its moves at its states, has most of its rare traits, and passes
// without the most specific of those moves.
//
// A run is ascribed to a lost write only if it passes when the writes of that place survive (places.go). The waits of a
// failure are those that its timeline lists at the end.
//
// # Accepted causes
//
// A run that is ascribed to a known bug by mistake hides a new one. If the known bug needs no move at a
// state, as when any kill leads to it, moves cannot tell the two apart. So for a cause that a person has
// accepted the code decides: a failing run has another cause if its servers run a statement,
// make a disk call or print a line that the runs of the known scenario never do, that no passing run
// does, and that all failing runs of six other seeds do. That errs towards reporting a known bug
// again, by another way, which a person can then accept too.
//
// The cause of a known scenario is measured on today's code, where a new bug may make it fail with less:
// with a kill in place of its power cut, or without its faults. [cause.Cause.NeedsLessThan] compares the result with
// what the scenario states ([Finder.Stated]), so that what a person has accepted does not grow by itself.
package causes
