// Package determine edits a package so that its random numbers, map orders and clock follow from the input
// of a run, and finds what no edit can make deterministic.
//
// Each edited expression or loop gets a variable of its own, a seeded.Place, in a file that is added to the package:
//
//	wait := rand.Intn(100)      wait := ijongo_p0.Rand1().Intn(100)
//	now := time.Now             now := ijongo_p1.Now
//	peers[p] = true             peers[ijongo_pkey(p)] = true
//	for k, v := range m {       for ijongo_l, k, v := ijongo_prange(m).Start(ijongo_p2); ijongo_l.Next(&k, &v); {
//	go n.run()                  ijongo_p3.Ran(); go n.run()
//
// For a harness of nodes it also lets the runtime give each node its own package variables, and marks the crossings, by
// which a node may use something of the whole process; see [Code]:
//
//	var seen = newSet()         var seen = newSet(); var _ = ijongo_p7(&seen, func() { seen = newSet() })
//	return seen.has(id)         ijongo_p8.Use(); return seen.has(id)
//	lastID++                    ijongo_p4.Crosses(); lastID++
//	os.Remove(name)             ijongo_p6(os.Remove)(name)
//
// There it also marks the accesses, such as atomics and writes, at which a goroutine can be stopped (accesses.go).
//
// A loop stays a for statement with the same body, so labels, defer and stack traces are unchanged. Its variables
// are shared between iterations, or not, as the file's version of Go says.
//
// These edits have to be the last ones of a file, because they go around or replace text to which others add.
//
// The package finds what the standard library reads by itself by analyzing the source of the user's Go, so it also
// knows the reads of a later release. A function that reads only the clock, or of which the analysis is unsure, is
// named only once runs differ, or as a doubt if a failure needs no step.
//
// With package nodes, there are these further edits:
//
//   - A generator with a constant seed keeps its numbers, and each node has a copy, which a crash does not reset.
//   - expvar.NewInt and its like do not panic in a node if the name exists.
//   - A statement that only formats numbers and strings for a log.Logger on io.Discard is skipped.
//
// A generator that was made before the run, or is kept for later runs, draws from the input.
//
// Without package nodes, time.Sleep waits until other goroutines block, and for timers only if it lasts at most a
// second. A goroutine in the background really sleeps. The clock starts in 2025 or 2100, and each reading takes up
// to 2 µs.
//
// A loop over a map sorts all keys, even if it takes only the first.
//
// Code of a utility or of an indirect dependency that stays real may be named only once runs differ.
//
// # What nodes share
//
// A node gets a copy of a variable's first value, or evaluates the initializer again. A sync.Once runs again for each
// node if it draws a number, reads the clock, starts a goroutine or uses a value of its caller. It cannot run again if
// it belongs to the harness, registers a name or makes an RSA key.
//
// A variable cannot be a node's own in these cases, so a write to it is a crossing:
//
//   - The harness sets it for each run, or another initializer names it.
//   - It is larger than 16 KiB, or neither a copy nor its initializer gives a new value.
//   - Always or Finally reads it, or two nodes block at once with a lock in it.
//
// A passing run with a crossing is inconclusive. A failure of a saved scenario stands, unless its run has used a shared
// goroutine or a variable of the last case.
//
// Code may also change a variable without naming it (unseen.go). Such a variable stays shared, without a crossing, if
// a new value could break correct code or slow down each start:
//
//   - It has an error or a context key, or a reference of a type that any code compares or uses as a map key.
//   - Another initializer, init, a sync.Once or the harness uses it before the nodes do, as with a registry.
//   - It has a sync.Once, or a lock that is not behind a pointer.
//   - Its initializer is long, has a loop, may make more than 256 elements, names a variable that is no number or
//     string, or calls a function of the standard library other than a constructor such as list.New.
//   - Only code that is not rewritten writes to values of its type, as fmt.Fprint does to a buffer in an io.Writer.
package determine
