// Package change finds what differs between Go files and their older versions: the blocks of which a search has to
// say whether it has tested them, and the conditions and statements that guide it there.
//
// This package is a part of the ijongo tool. A harness need not import it.
//
// For example, the change
//
//	old: if pr.Match < last || pr.State == StateProbe {
//	new: if pr.Match < last {
//
// has the operands pr.Match < last, pr.Match == last and pr.State == StateProbe. A search that
// distinguishes their values looks for the rare case in which old and new code differ.
//
// Functions are compared without comments and white space, wherever they stand in their package. A name that has been
// replaced at its declaration counts as the same name. Of a constant or a variable only a change of its declaration is
// seen, and what a change of a type does is not seen at all.
//
// # Blocks
//
// For a removed branch, a run has to meet the old condition, if that has no side effects. For a changed condition,
// the report also says whether the old one ever had another result. A type in a case of several is reached with any
// of them.
//
// A changed constant or variable of a package is one block, which any use in a function reaches, also through
// another declaration.
//
// Unchanged code counts as changed if calls now reach it in place of other code. One case is a file that a new
// build constraint includes. The other is a promoted method in an instrumented package: if Outer embeds Inner, and
// the change removes Outer.Size, a run has to reach Inner.Size.
//
// Blocks take up to two annotations each, and a change is refused once the program has 6,000. A scenario names a
// changed place as in this step:
//
//	when "raft.(*raft).hup: !r.promotable() is true": kill it
package change
