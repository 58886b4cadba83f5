// Package suggest finds situations in code that are worth declaring.
//
// A field says something about the situation of a system if it changes, and if the code
// decides by it: the role of a node, its term, whether it is leaving. So the package counts
// at how many places each field decides a branch, and in how many functions it is written.
// How it is compared says which values are different situations:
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
// An index, an offset or an ID is left out: it sets a record in each longer run. A number counts as
// one unless it is named like a term, or is seen to go up in steps and to fall again.
//
// Two more kinds of suggestion take turns with the fields. Steps of recovery, such as the functions
// that install a snapshot or compact a log, are known by their names. Rare branches are known by
// what they log, such as "stepping down".
//
// No suggestion makes a build warn. If a watch would miss a write, the statements that assign to
// the field are annotated instead.
//
// What is found is a suggestion. The package knows neither what a field means nor whether a
// situation is possible. A [Trial] tells: it drops the states that the runs of a cluster never
// visit, and maxima that rise with time.
package suggest
