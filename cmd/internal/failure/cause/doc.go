// Package cause tells failures apart, by the steps and settings of its scenario that each one needs.
//
// Each engine has its own method (cause.go), in files with the same names: cluster.go and nodes.go find a cause, the
// files that end in _compare.go compare two causes, and those that end in _ascribe.go find the cause of a further run.
//
// # Studies
//
// [Measure] runs a scenario without each of its steps and settings, and with each step away from its
// state. Something is needed if the rate without it is at most a third, and Fisher's exact test finds
// the difference significant at 5 %. So one lucky run proves nothing. For a cause, the runs that fail
// other checks count towards the significance. A step that only makes the state of another come much sooner
// counts as needed, as a variation waits for it only some times as long as the failing runs have.
//
// # Causes
//
// A [Cause] is a check, the moves that its failure needs, their states, and the settings. A move
// stands for its family: a partition for block and drop, a disk error for a full disk, and a kill for
// any crash. A powercut, stop or wipe is a kill if that fails as well, and a delay that only holds a
// machine at its state for the next move is that move at the state. [Cause.Detail] adds how soon
// after its state each move has to come, and the rare traits: those that failing runs share and
// passing ones lack (package trait), but for the last 5 ms before the violation. Jitter is the move "slow", and so is
// any number of late packets in a row.
//
// [Same] needs evidence to take two failures for one bug: a bug that is reported twice costs less than one that is
// hidden. They have to fail the same check with like messages, and
//
//   - the failing runs of each make the moves of the other at its states; or each needs one move, and at the same state; or
//     the runs of one that has no states hit those of the other, and it is not known to need more; or
//   - more than half of the rare traits of each are in the runs of the other; unless they need crashes at different
//     states, which share the code that recovers.
//
// They are two bugs all the same if both have rare traits, and the runs of neither have any of the other's.
//
// A comparison costs a shrunk scenario and some 100 runs. [Ascribe] costs two: a failing run has a
// known cause if it has its check and message, makes its moves at its states, has most of its rare traits, and passes
// without the most specific of those moves.
//
// # Places
//
// A failure may need a place in the code (place.go): where the write is made that a power cut has to lose, or where a
// leaked or stuck goroutine waits. Failures with different places are two bugs. With the same place, the operations that
// lead there do not count. Places are measured on today's code and never compared with stored ones, so a rename changes
// nothing.
//
// The lost write is the last one that the failure needs: the run passes if that write and all before it survive
// (loss.go). Its place is its innermost call outside test files. If runs show that a caller decides whether the write is
// synced, the place reaches out to that caller (writes.go). A place that hardly ever syncs is the whole bug, whatever
// else a failure needs. A cluster's run is ascribed to a lost write only if it passes when the writes of that place
// survive (cluster_places.go).
//
// The waits of a leak are all goroutines of the stopped node, and a run that leaks any other has another bug. The waits
// of another stall of nodes are the goroutines that have been blocked for half the time to recover, in calls that no
// passing run ends with (nodes_waits.go). A cluster's are those that its timeline lists at the end.
//
// # Accepted causes
//
// A run that is ascribed to a known bug by mistake hides a new one. If the known bug needs no move at a
// state, as when any kill leads to it, moves cannot tell the two apart. So for a cause that a person has
// accepted ([Cause.Accept]) the code decides: a failing run has another cause if its servers run a statement,
// make a disk call or print a line that the runs of the known scenario never do, that no passing run
// does, and that all failing runs of six other seeds do. That errs towards reporting a known bug
// again, by another way, which a person can then accept too.
//
// The cause of a known scenario is measured on today's code, where a new bug may make it fail with less:
// with a kill in place of its power cut, or without its faults. [Cause.NeedsLessThan] compares the result with
// what the scenario states ([Stated]), so that what a person has accepted does not grow by itself.
//
// # Nodes
//
// The runs of nodes are cheap, and most faults of their links can stand in for each other. [SampleNodes] varies the
// scenario in about a hundred runs, and the rare traits are what nearly all failing runs have and few passing ones. A
// move is a kind of step, at any time. Some moves have a place: the function of a delay or a preemption, the file that
// a power cut loses, the callback that stalls or fails, and the field of a lie.
//
// Two failures are one bug if they have the same check and message, the same messages repeat in their stalls, and they
// need the same places. Each also has to have more than half of the rare traits of the other, or three quarters if the
// earlier one is accepted. Without a rare branch in common they have to need the same operations and faults, on the
// same kinds of message, with crashes between the same calls. Branches in test files do not count. For a panic, a
// deadlock or a hang the key has the place, so operations do not count.
//
// A run is ascribed to a cause if it has its message, makes its moves, has three quarters of its rare traits, and
// passes without each of the moves. If it also needs other steps, or takes an unknown branch, it is shrunk briefly and
// tested again. For a cause with eight or more rare traits that is done only to some runs.
//
// # Limits
//
// These are experiments on scenarios, and no analysis of the code.
//
//   - Two bugs that need the same moves at the same states, or at none, are one cause unless their rare
//     traits are disjoint, or the first is accepted and the second runs other code. So are two at statements of one
//     function.
//   - One bug that is reached by different kinds of move at different states is several causes, unless
//     the runs share rare traits. That needs code with sites, a state or a log line that only they reach. One bug that
//     violates two checks is always two causes.
//   - A failure that needs no fault explains every run of its check that has its rare traits, and if it
//     is accepted, every run that also fails without its faults.
//   - Removing a step changes all that follows it. A run of another cause that happens to make the known
//     moves may pass then, and is ascribed wrongly. That cause is found by a run that lacks the moves.
//   - "At other times" is later. A step counts as bound to its state if it has to come before another
//     fault ends, and not if its state lasts for seconds.
//   - Two callers of one function that writes are one place, unless one usually syncs and some caller seldom does. Two
//     callers of one function that waits are always one place.
//   - One mistake that leaks a further goroutine in some runs counts twice.
//   - Steps that can stand in for each other are needless one by one. Those with one verb and one state are
//     removed together; with others their scenario has no known needs.
package cause
