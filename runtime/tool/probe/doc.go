//go:build go1.27

// Package probe records the states that a program reaches, so that ijongo can search for new states. The code that
// ijongo generates calls it, and the engines read it. A harness imports [github.com/ijongo/ijongo/runtime] instead.
//
// # Generated code
//
// ijongo builds an instrumented copy of the code, in which each annotation is a call of [MaxInt],
// [Set], [Cover], [Always], [SampleGroup] or a similar function. The copy also counts the edges of
// its control flow in [Cov]. Tests and benchmarks that have no such copy get an [ID] from [Declare], and a [Group]
// from [DeclareGroup].
//
// # Engines
//
// An engine is the code that makes the runs of a search and reads what they have recorded. Without
// a worker every call does nothing, and costs one load and one branch. There are two exceptions: a
// violated [Always] or [Unreachable] panics in any program, and IJONGO_COVERDIR turns on coverage,
// as described below.
//
// A run records each kind of feedback in a separate map, so that a noisy kind cannot crowd out the
// rest. An engine reads the edge counters with [Counters], and these maps with [Run.Touched]:
//
//   - [Values] has the values of set, inc and state.
//   - [Pairs] has the values of two sets at the same event.
//   - [Slots] has the best value of max and similar annotations.
//   - [Bins] has the functional coverage.
//
// An engine that acts during a run, for example with a fault when a node becomes the leader, passes a [Listener] to
// [Run.Listen]. That hears of each [Visit] of an annotation as it happens, and is the only way out of this package
// during a run.
//
// # Functional coverage
//
// Functional coverage counts situations instead of lines. A bin is a situation with a counter, such
// as "the role is Leader", and a hole is a bin that was never hit.
//
// Everything with bins is an [Item]: the properties (cover, always, agree, eventually, sometimes,
// maybe, reachable, unreachable), and the points, crosses, transitions and sequences of
// covergroups. [Items] lists them before the first run, which is how reports know of holes. Bins
// are numbered in the order of that list.
//
// A group is compiled when it is declared. Points, crosses and two-step transitions become tables.
// Longer transitions and sequences become nondeterministic automata in the bits of a word. All
// memory is allocated at the declaration.
//
// An instance is an object for which a group is sampled, such as a node. A group with transitions,
// sequences or a cross of two instances remembers at most 256 instances. Beyond that it forgets an
// instance that has not been sampled recently, and treats that instance as new if it returns. If
// one of those items has a never bin, the group is a check. It then allocates room for more instances, and a run in
// which it forgets one is not decided; see [Run.Unchecked].
//
// # Coverage without a worker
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
// Annotation calls are safe from any goroutine and do not allocate. They take no lock, except for
// ctx, groups with instances, any group under a worker, and comparisons whose operands the worker
// records ([Run.NoteOperands]). A ctx, xor or action applies to the whole run, on every goroutine.
// Edge counters are plain increments, so concurrent goroutines may lose counts. The counters of
// bins are exact. [Begin], [Step], [Node] and [Seed] must be called by the goroutine that drives
// the run.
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
// The package is copied into instrumented modules. It imports only the standard library, and nothing that it imports
// can be instrumented.
//
// The go line of runtime/go.mod is low, because a higher one would raise that of the user's module and change the
// meaning of its loops. So each file asks for Go 1.27 with a build constraint, which also gives it that language.
// Generated code is compiled under the user's go line, so what it calls must not be generic.
package probe
