// Package annotate has the passes that turn directives into code. Each knows only those above it:
//
//	Registry   numbers the annotations, and makes the statement of each (annotate.go)
//	Watcher    calls an annotation after each write to a field (watch.go, writes.go)
//	Stager     resolves the stages of suspicions (suspicions.go, stages.go)
//	Aimer      annotates the code that has changed, or at which a search is aimed (changes.go)
//	Replacer   carries out the lines replace and quiet (random.go, quiet.go)
//	Annotator  finds the directives of files and sidecars, and hands each to one of these (plan.go, sidecar.go)
//	Adopter    makes annotations of failpoints and of the calls of the Antithesis SDK (adopt.go)
//
// A watch becomes a function after the declaration of the type, and each write to the field calls that function. For a
// context, code that ends it is inserted at the end of its block, at each branch out of the block, and where the
// function returns. A file that a sidecar adds to a package goes into the copy as it is and is not instrumented. Its
// names and its imports are checked when the copy is planned, all else by the compiler.
//
// Test files get annotations, but no counters unless Config.TestFiles asks for them. A check that cannot take effect is
// an error; any other annotation that is left out is a warning.
package annotate
