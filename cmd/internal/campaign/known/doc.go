// Package known has the known bugs of a target, which -known names. A search goes past their runs, and reports any
// other failure.
//
// A [Bug] is given as a scenario. [Bugs.Study] finds its cause, and [Bugs.Explain] then tells by a few runs whether a
// failure has that cause. A known bug may also be given as a pattern for the text of its failure, which the workers
// match themselves. [Unmatched] notes the patterns that have matched nothing.
package known
