// Package flake runs ordinary tests deterministically under many seeds, and explains
// why one fails only under some.
//
// A test binary built with the overlay of package simulator and started with
// IJONGO_SEED in its environment is a world: its goroutine schedule, clock, network
// and random numbers are determined by the seed. The seed also injects disturbances,
// as a loaded machine would: a goroutine is delayed, or preempted between two
// statements. A turn is one scheduling step.
//
//	World       the settings of a run, including the seed
//	Binary.Run  runs one test in one world, in its own process
//	Run         the result: outcome, log, disturbances, hash
//	Search      runs many tests under many seeds
//	Flake       a failing test and its cause
//
// # Conditions
//
// Some seeds also vary these conditions. A finding names those that it needs, apart from ports.
//
//	all but seed 0    the clock starts anywhere within a second after -date
//	1 in 64           a day or a year turns during the test, in the local time zone
//	the same 1 in 64  package initialization has its own map order and random numbers
//	1 in 4            Get of a sync.Pool misses the latest Put, unless GOMAXPROCS is 1
//	1 in 2            directories list their entries in shuffled order
//	1 in 16           a port that was just closed is handed out again
//
// # Tests that affect each other
//
// Tests that pass alone are then run together in one process, shuffled and with t.Parallel in effect.
//
// A test that changes files outside TMPDIR does not run at the same time as other tests of its package. For the
// runs of several tests in one process, a large package is split into groups of at most 500 tests, and tests in
// different groups never run together.
//
// If a test leaves a timer, one more run lets it fire for up to ten simulated minutes, as it would during later
// tests. A panic in that time is a note, and with -leaks a failure.
//
// # The baseline
//
// An entry of the baseline has the package, the test, "race" or "stall", the outcome and the source text of the
// failing line. So it survives edits elsewhere, and a known stall does not hide a new race.
//
// # Recipes
//
// Each run reports the statements that its goroutines reached. A guided search adds a
// [Recipe] to every second seed, which delays a goroutine at one of them (guide.go). It prefers statements
// that were rarely delayed, because random delays miss code that seldom runs.
//
// # Explaining a failure
//
// A failing run is first repeated: a failure that does not reproduce has a cause
// outside the simulation. Then its disturbances are shrunk. A run with only the first
// n of them is identical to the failing run until disturbance n+1, so the smallest
// failing n identifies the last one that matters. Of the earlier ones, only those
// needed to fail in the same place are kept. They are shown beside the log of the
// passing run that lacks the last of them.
//
// Next, the remaining delays are shortened, and the variations of the clock, pools and directory
// listings are removed one by one (vary.go). Control runs check the result (control.go). If the
// test fails without any disturbance, the package looks for the [Choice] that decides the outcome
// (lost.go). If the failure needs a stall, it tries more seeds for the same failure without a
// stall. Each cause is a separate [Flake] (cause.go). If tests fail only together, the package
// first finds which tests are needed (together.go).
//
// Last, the package looks for the two statements whose order decides (race.go). It finds the last
// statement at which holding a goroutine saves the test, and then moves that statement alone among
// those of the others, until one swap turns the failure into a pass, also with ten other seeds. A
// deferred Unlock or Done counts as part of the statement before it.
//
// A run that a bug of the simulator or a lack of the host's resources has spoiled is an error, and
// ends the search (blame.go).
//
// # Forks
//
// Most runs are forks of a process that has initialized its packages (fork.go). A new process
// with the same [World] makes the same run, and confirms each finding. Runs are not forked if the test
// starts a child process, or if initialization starts one, parses flags, or leaves open or temporary files.
//
// The CPU time of a short seed is mostly that of Linux, for page faults, exit and fork. So the binary's
// mappings are kept few (world.go) and cheap to fill (suite/pagecache.go). Keeping the log and the
// report in memory would save a little more, but a test that prints without end would fill it.
package flake
