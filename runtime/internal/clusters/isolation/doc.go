//go:build go1.27

// Package isolation checks a history of transactions against an isolation level.
//
// The method is that of Kingsbury and Alvaro ("Elle: inferring isolation anomalies from experimental
// observations", VLDB 2020). Written values are unique, so a read names its writer, and a list names
// the order of its writers. That gives Adya's dependencies between committed transactions:
//
//	T ww U   U wrote a later version of a key than T
//	T wr U   U read what T wrote, anywhere in a list
//	T rw U   T read a version of a key that is older than U's
//	T rt U   T returned before U was called
//
// Each is one edge, however many versions or transactions lie between. A level forbids classes of
// cycles; snapshot isolation those without two adjacent rw edges (Cerone and Gotsman, "Analysing
// snapshot isolation", 2016).
//
// # Anomalies
//
// Check reports one anomaly, from the first of these groups that has any.
//
//	at every level
//	  internal            a transaction misses its own write, or reads its own later write
//	  garbage read        a read returns a value that nobody wrote
//	  G1a                 a read returns an aborted write
//	  duplicate element   a list has a value twice
//	  incompatible order  of two reads of a list, neither is a prefix of the other
//	  reordered appends   a list has an append without the earlier ones of its transaction before it
//	  G0                  a list has an append between two of another transaction
//	  G1b                 a read returns a state that its writer went on to change
//	cycles at every level, in this order
//	  G0                  ww edges only
//	  G1c                 ww and wr edges
//	from snapshot isolation on, in this order
//	  internal            a transaction reads two versions of a key
//	  lost update         two transactions read one version of a key, and both write the key
//	  G-single            a cycle with one rw edge
//	  G-nonadjacent       a cycle with several rw edges, none of them adjacent
//	  G2-item             a cycle with adjacent rw edges; only at the serializable levels
//	at the levels with real time, in this order
//	  G0-realtime, G1c-realtime, G-single-realtime, G-nonadjacent-realtime, G2-item-realtime
//
// An Indeterminate transaction counts as committed if a Committed one has read a write of it. Its
// own reads are unknown, and it precedes nothing in real time. A transaction's own appends are cut
// from its reads before these are compared: under read committed, a database that holds them back
// until the commit may put others before them.
//
// # The order of versions
//
// The longest read of a list orders the appends in it, and all other appends follow those. From
// snapshot isolation on, the initial version of a register comes first, and a transaction that reads
// a key and writes it makes the very next version. At the levels with real time, a version of a
// register that one transaction has read or written precedes a different one that a later
// transaction reads or writes. If that orders two versions both ways, the one that was in use first
// counts as older, and the contradiction is reported as a cycle of transactions, such as a stale read.
//
// # Guarantees
//
// An anomaly means that no execution at that level gives the history. The converse holds under read
// committed, for lists if a final read of each key shows all that was committed, and for registers
// if the transactions that write a key have read it and have a known outcome. Blind writes to
// registers make the problem NP-complete. Check does not try their possible orders, and so misses
// up to 4% of the violations in the small random histories of its tests:
//
//	go test ./runtime/internal/clusters/isolation -v -run BruteForce -seeds 5000
//
// Whether there is a forbidden cycle is decided in O(n log n) time for a history of size n, counting
// the elements of its lists. Only the search for the shortest cycle of a class has a bound: about
// four million steps, and eight more for each edge of the graph. Beyond it, the cycle may not be the
// shortest, and a G-nonadjacent cycle may be reported although there is a G-single one. Among G-single
// cycles, those whose rw edge leaves a transaction that also writes that key, at the end of the known
// order of versions, come before others that may be shorter.
package isolation
