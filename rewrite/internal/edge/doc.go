// Package edge finds the edges of the control flow that need a counter, by
// syntax alone.
//
// A counter stands at the start of a block, and blocks are split so that edges
// can be told apart. An absent else and an absent default are added, and the
// condition of an else if gets a block of its own:
//
//	if a {            if a {c[1]++;
//		f()               f()
//	} else if b() {   } else {c[2]++;if b() {c[3]++;
//		g()               g()
//	}                 } else {c[4]++}}
//
// An edge has no counter of its own where its count follows from others:
//
//   - A block that runs straight into an if or a switch, calling nothing and
//     waiting for nothing on the way, is entered as often as that statement is
//     left by all its ways together. Only a panic of the run time, such as an
//     index out of range, comes between.
//   - The ways out of an if, a switch, a select and an endless loop are all
//     counted, so that what follows one of them needs no counter.
//   - What follows any other loop is reached as often as the loop is, unless
//     there is a return, a goto, a panic or a jump to an outer label in it:
//     then it has a counter.
//
// So the counters still show exactly whether an edge without a counter was taken. Only its total is
// hidden from an engine: the engine sees two counts of 100, which may not be new, where it would
// have seen a new count of 200. A counter says that the block was entered, not that it was left:
// after a call that never returns the sums are too high.
package edge
