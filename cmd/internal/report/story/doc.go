// Package story reads the timeline of a run, and draws it as a sequence diagram. Machines are
// vertical lines, messages are arrows, and a dot marks a change of a machine's state.
//
//	1   2   3
//	│   │   ●   Leader of term 2
//	│◄──┼───┤   MsgApp Term:2
//	●   │   │   Follower of term 2, leader 3
//
// Clusters and nodes report typed records, so what they log or a message says is never taken for a fault.
// The timeline of any other harness is text, which the harness writes with ijon.Logf. The package understands these
// forms, and draws them like the engine's own records:
//
//	5 deliver 1f 03 00                    event 5 begins
//	    3->1 MsgApp Term:2                a message arrives at 1
//	    lost 3->1 MsgApp Term:2           or never does
//	    node 1: Follower, leader 3        what 1 believes from now on, in parts
//	    node 1 restarts                   what it does
//	    1| became follower at term 2      what it prints
//
// Other lines belong to no machine. Annotations are left out, unless no machine is named.
//
// [Story.Diagram] draws a run of bytes or nodes more densely, with every event named:
//
//	             1   2   3
//	4  tick      │   │   ○   ticks 8 times ⇒ Leader of term 2
//	5  deliver   │◄──┼───┤   MsgApp Term:2 ⇒ Follower of term 2, leader 3
//
// A row such as "passes stage 2 of 3 of votesTwice: start on n" marks the furthest attempt of a suspicion. A run
// marks up to three suspicions that it has completed or that were sought, or else the one in which it got furthest.
// For nodes, the message that has passed a stage is never folded, nor is the one that has caused it.
//
// The rows of a harness with its own events have the rate at which random continuations fail. Between two similar
// rates, the earlier one is repeated unmeasured.
package story
