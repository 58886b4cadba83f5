// Package violated finds the checks that a harness states only during a run: the names that it passes to Violated,
// and the checks that its clients add. A run that passes cannot report them.
//
// Only the code to which a fuzz function refers counts, directly or not. A name may be a constant, a sum of strings
// or a call of fmt.Sprintf, in which the variable parts match any text. If a name is anything else, such as the
// parameter of a wrapper, or if Violated is used as a value, then every such string in that code may be a name.
// A name of which no word is in the source is not found.
//
// The same code gives the [Outline] of a harness: which methods of nodes.Env it calls, and which parts of a draft are
// still empty.
package violated
