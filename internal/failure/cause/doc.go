// Package cause finds what the failure of a scenario needs, and tells failures apart by that.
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
// [Compare] needs positive evidence to tell two failures of one check apart. They have one cause if
//
//   - the failing runs of one make the moves of the other at its states, or each needs one move and
//     at the same state; unless both have rare traits, and the runs of neither have any of the other's.
//     If their messages are unlike, each has to make the moves of the other.
//   - more than half of the fewer rare traits are in the runs of the other; unless they need crashes at
//     different states, which share the code that recovers.
//   - they need the same kinds of several moves, and one needs instants for which it has no state.
//   - the needs of the later one are not known, or both need instants for which they have no state, and
//     the kinds of their moves agree. Such a comparison is [Undecided].
//
// Failures of two checks have one cause only on strong evidence: they need the same moves, among which
// is one at a state or a second one; or a scenario also fails the other check, whose runs make its moves.
//
// A comparison costs a shrunk scenario and some 100 runs. [Ascribe] costs two: a failing run has a
// known cause if it makes its moves at its states, has most of its rare traits, and passes without the
// most specific of those moves. If it fails a check that the cause's scenario never has, the cause must have
// rare traits, and a move at a state or a second one.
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
// The runs of nodes are cheap, and most faults of their links can stand in for each other. So their failures are told
// apart mainly by the code that runs. [SampleNodes] varies the scenario in about a hundred runs, and the rare traits are
// what nearly all failing runs have and few passing ones. A move is a kind of step, at any time.
//
// Two failures of one check have one cause if more than half of the fewer rare traits are rare in both. If their checks
// differ, or other messages repeat in their stalls, that takes four fifths. The later failure also has to need the
// errors and the power cut of the earlier one, with the same lost file. If the earlier one is a short known scenario,
// the later one has to have three quarters of its rare traits.
//
// A run is ascribed to a cause if it makes its moves, has three quarters of its rare traits, and passes without the
// rarest of its faults. Long runs do that by chance, so the first eight and then one in eight are shrunk briefly. They
// then have to fit again. If the cause has no rare traits, they also must take no edge that its sample lacks.
//
// Branches in test files do not count, so a bug without a branch of its own may be reported once for each kind of
// fault. For example, "needs: do add, then duplicate" and "needs: do add, then kill" are then two failures.
//
// # Limits
//
// These are experiments on scenarios, and no analysis of the code.
//
//   - Two bugs that need the same moves at the same states, or at none, are one cause unless their rare
//     traits are disjoint, or the first is accepted and the second runs other code. So are two at statements of one function.
//   - One bug that is reached by different kinds of move at different states is several causes, unless
//     the runs share rare traits. That needs code with sites, a state or a log line that only they reach.
//   - A failure that needs no fault explains every run of its check that has its rare traits, and if it
//     is accepted, every run that also fails without its faults.
//   - Removing a step changes all that follows it. A run of another cause that happens to make the known
//     moves may pass then, and is ascribed wrongly. That cause is found by a run that lacks the moves.
//   - "At other times" is later. A step counts as bound to its state if it has to come before another
//     fault ends, and not if its state lasts for seconds.
//   - Steps that can stand in for each other are needless one by one. Those with one verb and one state are
//     removed together; with others their scenario has no known needs.
package cause
