// Package cause tells failures apart, by the steps and settings of its scenario that each one needs.
//
// A [Cause] is a check, the moves that its failure needs, their states, and the settings. Each engine has a [Finder] of
// causes, and its own rules for when two failures are one bug (engine/nodes/causes and engine/cluster/causes). They need
// evidence for that, because a bug that is reported twice costs less than one that is hidden.
//
// # Studies
//
// [Measure] runs a scenario without each of its steps and settings, and with each step away from its
// state. Something is needed if the rate without it is at most a third, and Fisher's exact test finds
// the difference significant at 5 %. So one lucky run proves nothing. For a cause, the runs that fail
// other checks count towards the significance. A step that only makes the state of another come much sooner
// counts as needed, as a variation waits for it only some times as long as the failing runs have.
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
// else a failure needs.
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
//   - Steps that can replace each other are needless one by one. Those with one verb and one state are
//     removed together; with others their scenario has no known needs.
package cause
