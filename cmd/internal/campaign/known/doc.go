// Package known has the known bugs of a target, which -known names. A search goes past their runs, and reports any
// other failure.
//
// A [Bug] is given as a scenario. [Bugs.Study] finds its cause, and [Bugs.Explain] then tells by a few runs whether a
// failure has that cause. A known bug may also be given as a pattern for the text of its failure, which the workers
// match themselves. [Unmatched] notes the patterns that have matched nothing.
//
// If a run with a known cause goes on to fail another check, the search is inconclusive until -known has the
// message of one of the two. Only the recovery of nodes may fail after a known stall or split. The search is also
// inconclusive if the bug fails too many runs to examine them all. It exits with 2 if a cluster's scenario fails
// with less than its line "cause" states, such as a kill in place of a power cut.
package known
