// Package rewrite makes the instrumented copy of a module: it loads packages,
// plans which edits each file gets, and writes a tree that the plain go command
// builds.
//
// This package is a part of the ijongo tool. A harness need not import it.
//
// A file of the copy is the user's file with text inserted: it is never printed again from its
// syntax tree, and everything keeps its position. Each kind of edit is documented in the package
// that makes it:
//
//	edge         which edges of the control flow need a counter
//	access       which calls affect other goroutines without a lock or a channel
//	site         where a goroutine of a cluster can be delayed
//	mutant       where a fault can be put in, to test a harness
//	expr         whether an expression of an annotation may stand somewhere, and as what text
//	covergroup   the spec of a covergroup, and the text that samples it
//	suspicion    the stages of a seq of places, as the runtime matches them
//	escape       how the field of a check may be written without its watch
//	antithesis   what the calls of the Antithesis SDK become
//	dictionary   the words that an input may have to contain
//	determine    what replaces random numbers, map order and the clock
//	glue         what inserted text calls
//	edit         text inserted at an offset
//	module       the folder in which all of that is built
//
// Increments are not atomic: goroutines may lose counts to each other. The race
// detector is not told of them, see package runtime.
//
// A watch becomes a function after the declaration of the type, and each write to the field calls
// that function. For a context, code that ends it is inserted at the end of its block, at each
// branch out of the block, and where the function returns. A file that a sidecar adds to a package
// goes into the copy as it is and is not instrumented. Its names and its imports are checked when
// the copy is planned, all else by the compiler.
//
// Test files get annotations, but no counters unless Config.TestFiles asks for them. A check that
// cannot take effect is an error; any other annotation that is left out is a warning. Whether an
// annotation is valid does not depend on the patterns: what it needs of other packages is loaded on demand.
//
// With a [Cache], a package that has not changed is not checked or rewritten: its part of the last plan is restored.
// Each pass therefore leaves its results in the package's part (part.go), or couples the packages that it looks at
// together (coupled.go).
//
// # Limits
//
// An annotation that needs a guard, or runs at exit, adds a function literal:
// the literals after it in the function have higher numbers in their names.
//
// A go:embed pattern of a test file that takes Go files of the package's own
// folder takes the added file too. An embedded Go file that is instrumented is
// embedded as it is in the copy, which is a warning.
//
// Files that the current build excludes by name or constraint are not
// type-checked. They get counters, so that other builds of the copy have them,
// and a directive in one of them is reported. A workspace that is built from its
// vendor directory is refused.
//
// # From comment to guidance
//
// Package annot finds the comment "//ijon:max x" and the position of its call. Package expr type-checks x there, and
// emits ijongo_maxi(7, 0, x), which package glue declares. At run time, runtime/tool/probe/slots.go keeps the best value of
// annotation 7, and the search compares it with the record. In a search of bytes, an improvement that a
// second run confirms enters the corpus.
package rewrite
