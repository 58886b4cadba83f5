// Package change finds the conditions and statements of a Go file that differ from an older
// version, and the operands that they depend on.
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
// Only functions are compared, without comments and white space. What a change of a
// constant or a type does is not seen.
package change
