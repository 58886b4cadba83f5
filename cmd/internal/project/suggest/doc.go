// Package suggest proposes annotations for a package, for "ijongo suggest".
//
// A field is worth annotating if it changes and the code branches on it, like the role or the term
// of a node. So the package counts how many branches each field decides, and how many functions
// write it. The comparisons show which of its values are different states:
//
//	if r.state == StateLeader      an enumeration: each constant, and each step between two
//	if r.lead != None              one value is special: it, and all others
//	if m.Term > r.Term             a term: the larger, the better
//	if r.failures >= maxFailures   a count that falls again: the same
//	if r.isLearner                 both
//
// A condition counts where it decides, also through a small method such as isLeader. So does
// an index into a table of handlers.
//
// Fields that nobody writes after the start are settings, and are left out. So are those whose
// writes cannot be seen, unless a method sets them.
//
// An index, an offset or an ID is left out, because every longer run would set a new record for it.
// Any number is taken for an index unless it is named like a term, or the code both increments and
// lowers it.
//
// Two more kinds of suggestion take turns with the fields. Steps of recovery, such as the functions
// that install a snapshot or compact a log, are known by their names. Rare branches are known by
// what they log, such as "stepping down".
//
// No suggestion makes a build warn. If a watch would miss a write, or the type is generic, the statements
// that assign to the field are annotated instead.
//
// The package knows neither what a field means nor whether a state can be reached. A [Trial] tests
// the suggestions on a cluster. It drops the states that no run visits, and the maxima that simply
// rise with time.
//
// # Guessed states
//
// A search without annotations guesses states, mostly with this package.
//
// For a cluster, a module from the module cache needs -instrument for that, except for the functions of a Program.
// A guessed state may lie in a hot loop, so a search sees only its first 32 changes to each value in a step.
//
// For nodes, the states come from the instrumented packages, and from the modules that the harness itself imports,
// but not from utilities such as a logger. A library with any annotation is instrumented.
package suggest
