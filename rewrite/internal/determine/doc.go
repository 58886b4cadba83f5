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
// A loop stays a for statement with the same body, so labels, defer and stack traces are unchanged. Its variables
// are shared between iterations, or not, as the file's version of Go says.
//
// These edits have to be the last ones of a file, because they go around or replace text to which others add.
package determine
