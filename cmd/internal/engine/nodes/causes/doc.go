// Package causes tells the failures of nodes apart. Package failure/cause defines the terms.
//
// cause.go finds a cause, compare.go compares two, and ascribe.go finds the cause of a further run.
//
// The runs of nodes are cheap, and most faults of their links can replace each other. [SampleOf] varies the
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
// The waits of a leak are all goroutines of the stopped node, and a run that leaks any other has another bug. The waits
// of another stall are the goroutines that have been blocked for half the time to recover, in calls that no passing run
// ends with (waits.go).
package causes
