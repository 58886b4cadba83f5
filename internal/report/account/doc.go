// Package account says what a search has tested, what it has not, and what would most improve its harness.
//
// [Of] makes the rows of an account from the last report of a search. The terminal, the Markdown comment and the
// HTML page all show those rows: [doc.Sheet.Short] as much of them as fits on a screen, and the others all.
// [Advice] is the first rule of a table that applies.
package account
