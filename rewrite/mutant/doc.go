// Package mutant finds the places where a small bug can be put into a function, and generates the
// code that puts it there behind a switch.
//
// This package is a part of the ijongo tool. A harness need not import it.
//
// The bugs are of the kinds that break distributed systems:
//
//	f.Sync()            ijongo_sync(1, f.Sync)()                     a dropped fsync
//	if err != nil {     if ijongo_failed(2, err != nil) {            an ignored error
//	s.term = t          if ijongo_keep(3) { s.term = t }             a dropped assignment
//	out <- m            if ijongo_keep(4) { out <- m }               a dropped send
//	mu.Lock()           if ijongo_keep(5) { mu.Lock() }              a dropped lock, with its unlocks
//	a == b              ijongo_negate(6, a == b)                     a negated comparison
//	a < b               ijongo_lti(7, ijongo_i64(a), ijongo_i64(b))  a comparison that is off by one
//
// An assignment is a write to a field, a map or a package variable, an atomic write, or a delete. It is dropped with
// any call in it. A send is a send on a channel, or a call whose name begins like send, notify or respond. An fsync
// may also be a call of Fdatasync. Only a comparison of integers can be off by one.
//
// The name of a mutant has a hash of its statement. For "if err != nil", the hash includes the call above. The name
// also changes if the function gains or loses an identical statement.
//
// With the switch off the code does what it did, in the same order and the same frames.
//
// It leaves out what would say little about a harness: assignments to local variables, comparisons with nil,
// the conditions of counting loops, conditions that only decide what is logged, methods that format, and
// code that runs while packages are initialized.
//
// To add a kind of mutant, find its places in this package, and declare what its text calls in ../glue/mutants.txt.
// The called function has to evaluate the original code first, and tell ijon.Mutant whether the mutant would differ.
package mutant
