// Package ijon is the API that instrumented code and harnesses call, and that a
// fuzzing engine reads.
//
// Most users write //ijon: comments and never import it. Instrumented code counts
// edges in [Cov] and reports protocol state through [MaxInt], [Set], [Cover],
// [Always], [SampleGroup] and similar calls. A harness makes the same calls for state
// that only it can see: [Declare] gives it an [ID] to pass, and [DeclareGroup] a
// [Group] to sample.
//
// A run leaves its feedback in separate maps, so that noisy feedback cannot starve the
// rest. An engine reads the edge counters with [Counters] and the maps with
// [Run.Touched]: [Values] for set, inc and state, [Pairs] for two sets at the same
// event, [Slots] for the best value of max and the like, and [Bins] for functional
// coverage. maps.go lists them.
//
// Without an engine every call is a no-op that costs one load and one branch. The
// exceptions are [Always] and [Unreachable], which panic in any program, and coverage
// requested by IJONGO_COVERDIR.
//
// # Functional coverage
//
// Everything with bins is an [Item]: the properties (cover, always, agree, eventually,
// sometimes, maybe, reachable, unreachable), and the points, crosses, transitions and sequences
// of covergroups. [Items] lists them before the first run, so a bin that is never hit
// is visible as a hole. Bins are numbered in that order, and each has one counter.
//
// A group is compiled when it is declared. Points, crosses and two-step transitions
// become tables; longer transitions and sequences become nondeterministic automata in
// the bits of a word. A group with transitions, sequences or a cross of two instances
// keeps the state of at most 256 instances. Beyond that it evicts one that has not
// been sampled recently, which starts afresh if it returns. All memory is allocated at
// the declaration.
//
// # Coverage without an engine
//
// With IJONGO_COVERDIR=D and no engine, a process counts in files named D/PID-RANDOM
// with these suffixes:
//
//	.json   a [Description] of all items, rewritten after each declaration
//	.bins   the hits of each bin, uint64
//	.first  for each bin, uint32: the test, counting from 1, that hit it first;
//	        0 if it was hit before the first test, or never
//	.tests  the names of the tests in starting order, one per line
//	.edges  the count of each edge, uint32, from byte EdgesAt of the description;
//	        only in a copy built to measure coverage (cov_counts.go)
//
// All numbers are little-endian. The files are memory-mapped, so they are complete
// even if the process is killed. The directory must exist; a process that cannot write
// to it reports the error and exits with code 2. This works on 64-bit linux and darwin
// with pages of at most 16 KiB.
//
// # Concurrency
//
// Annotation calls are safe from any goroutine and do not allocate. They take no lock,
// except for ctx, groups with instances, any group under an engine, and comparisons
// whose operands the engine records ([Run.NoteOperands]). A ctx, xor or action applies
// to the whole run, on every goroutine. Edge counters are plain increments, so
// concurrent goroutines may lose counts; bins lose none. [Begin], [Step], [Node] and
// [Seed] must be called by the goroutine that drives the run.
//
// # Limitations
//
// The samples of an instance are ordered by their arrival at the group. If several
// goroutines sample one instance, transitions and sequences that arise only from their
// interleaving are counted.
//
// [StartTest] makes all groups forget their instances. With parallel tests this
// happens in the middle of other tests, so transitions, sequences and crosses of two
// instances may be missed. Instances with the same key in two tests are merged, so
// spurious transitions may be counted. A first hit is attributed to the test that
// started last. Points, single-instance crosses and properties are unaffected. Use
// -parallel 1 where it matters. Goroutines that outlive a test or a run count towards
// the next one.
//
// # Restrictions
//
// The package is copied into instrumented modules, whose go directive may be old. It
// uses Go 1.17 syntax and imports only the standard library, and nothing that it
// imports can be instrumented.
package ijon
