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
// A [Set] has the files that differ, also those of submodules and of dependencies that go.mod selects. A [Comparison] adds
// the types of today's program. It compares functions and declarations without comments and white space, wherever they
// stand in their package. Each identifier is compared by the name that its object had in the base, so a rename is no
// change, and a call of another method with the new name is one.
//
// Only what is known to be harmless has no block. A change that no probe can count is an [Unseen].
//
// # Blocks
//
// For a removed branch, a run has to meet the old condition, if that has no side effects. For a changed condition,
// the report also says whether the old one ever had another result. A type in a case of several is reached with any
// of them.
//
// A changed constant, variable or type is a [Declaration], whose blocks are reached at its uses. A number that code
// compares with is a [Limit], and runs have to be on both sides of it.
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
