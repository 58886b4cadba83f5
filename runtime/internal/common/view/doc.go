// Package view compares the answers of a system without a model of it.
//
// A view is all that the reading methods of a client say once the cluster is quiet: a tree of [Node].
// It has to be the same through every machine, and after each [Change], such as a restart. [Diff] finds
// the places at which two views differ.
//
// Real answers are full of noise, such as uptimes, leaders and counters of requests. Three things keep
// that from failing a run:
//
//   - [Masks] name the paths in the results of methods that are not compared. A [Learner] finds them in
//     simple runs, which have calls and no faults. A path is noise if it differs in nearly all of those.
//     What a call has sent is never noise, however often it differs, and neither is a missing answer.
//     A text shows in one run that it was sent, and a number only in many.
//   - Two times never differ, and neither do two measured durations or a past time and none,
//     unless a call has sent the time.
//   - A run that has found a difference is repeated by a twin, which only waits in place of the change.
//     What differs in the twin too, such as an entry that expires, is the work of time.
//
// A duration counts as measured if it is not a whole number of milliseconds.
//
// Package calls makes the views, package player makes the changes, and package executor makes the simple
// runs and the twins. The last two talk through an [Order] and a [Report].
package view
