// Package rewrite makes the instrumented copy of a module, which the plain go command builds. [Instrument] writes it,
// and [NewPlan] says what it would write. [Analyzer] checks the directives of one package for go vet. A harness need
// not import this package.
//
// A file of the copy is the user's file with text inserted: it is never printed again from its syntax tree, and
// everything keeps its position.
//
// # The pipeline
//
// The file passes.go runs these packages of rewrite/internal, in this order. None imports a later one.
//
//	load      selects the packages, and reads them with their types
//	count     inserts the counters of edges
//	annotate  turns the directives into code
//	simulate  prepares the code for a search: hooks, sites, determinism
//	emit      makes the manifest and the files of the copy
//
// The passes decide where text goes. What the text is, smaller packages say, which know nothing of the pipeline:
//
//	edge         which edges of the control flow need a counter
//	access       which calls affect other goroutines without a lock or a channel
//	site         where a goroutine of a cluster can be delayed
//	mutant       where a bug can be put in, to test a harness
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
// # From a comment to its bin
//
// This is the way of the comment "//ijon:cover elected ; if votes > 1". The paths begin at the root of the repository.
//
//  1. annot.ParseFile finds the comment, parses it, and says at which offset its statement goes.
//  2. Annotator.PlanFile in rewrite/internal/annotate/plan.go gets that directive, and asks for its statement.
//  3. Statement in rewrite/internal/expr type-checks the condition at that place. It has the registry in
//     rewrite/internal/annotate/annotations.go give the annotation the next ID, say 7, and returns a text such as
//     "if votes > 1 { ijongo_cover(7) }". The annotator inserts that into the buffer of the file.
//  4. rewrite/internal/emit/glue.go adds a file to the package, in which ijongo_cover calls probe.Cover. The file
//     rewrite/internal/emit/injected.go writes the list of all annotations into the copy, indexed by their IDs.
//  5. When the program starts, addProperty in runtime/tool/probe/property.go gives each property of that list its
//     bins. A cover has the bin "hit".
//  6. At run time, probe.Cover calls happened in the same file. That tells the listeners, and counts the hit with
//     hitBinIn of runtime/tool/probe/bins.go.
//  7. After the run, the worker reads the bins with Run.Touched. A run that is the first to hit one enters the corpus.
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
package rewrite
