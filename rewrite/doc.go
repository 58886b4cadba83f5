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
// The passes decide where text goes. What the text is, smaller packages say, which know nothing of the pipeline. Those
// that the command imports too are directly below rewrite, and the others in rewrite/internal:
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
//	stdreads     which functions of the standard library read the clock or randomness
//	client       what package calls has to know of the methods of a client
//	violated     which checks a harness states only during a run
//	glue         what inserted text calls
//	edit         text inserted at an offset
//	module       the folder in which all of that is built
//
// # From a comment to its bin
//
// This is the way of the comment "//ijon:cover elected". The paths begin at the root of the repository.
//
//  1. annot.ParseFile finds the comment, parses it, and says at which offset its statement goes.
//  2. Annotator.PlanFile in rewrite/internal/annotate/plan.go gets that directive. Its planPlaced calls
//     Registry.statement in annotate.go, which calls Statement of rewrite/internal/expr.
//  3. Statement type-checks the annotation at its place, and the switch in expr/call.go has the text for each verb.
//     Register in annotate/annotations.go gives the annotation the next ID, say 7, so the text is "ijongo_cover(7)".
//     With a clause "if", the text also reports how near a miss was (expr/passage.go). The annotator inserts it.
//  4. rewrite/internal/emit/glue.go adds a file to the package, with the functions of glue/declarations.txt that it
//     uses. There, ijongo_cover calls probe.Cover. emit/injected.go writes the list of all annotations into the copy.
//  5. When an observed program first needs that list, addProperty in runtime/tool/probe/property.go gives each
//     property its bins. This cover has the bin "hit".
//  6. At run time, Cover in probe/observe.go calls happened in property.go. That tells the listeners, and counts the
//     hit with hitBinIn of bins.go.
//  7. After the run, Worker.count in runtime/tool/worker/worker.go calls Run.Read of runtime/internal/common/feedback,
//     which copies the bins that were hit from probe.Run.Touched. The search takes its feedback from that copy.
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
