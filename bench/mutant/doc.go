// Package mutant puts faults into a module. Each fault is a rule in a text file: a
// few replacements in the source, which are applied to a copy before it is built.
//
//	mutant H01-readindex-before-term-commit
//	file raft.go
//	find "if !r.committedEntryInCurrentTerm() {\n\t\t\tr.pending"
//	replace "if false {\n\t\t\tr.pending"
//
// A line is empty, a comment that begins with #, or a word and its argument. A
// mutant has one or more triples of file, find and replace. The path is relative to
// the root of the module, with slashes. The two strings are quoted as in Go. The
// first must occur exactly once in the file, after the edits before it: a rule that
// no longer fits, or fits twice, would make another fault than its name says.
package mutant
