// Package experiments finds where the faults of a cluster's failure do their harm. Package failure/experiment says how a
// cause is confirmed.
//
//	the failure needs   the experiment                            the cause
//	an error            lets the calls of some stacks succeed     the calls whose failure matters (loss.go)
//	a power cut         lets the writes of some stacks survive    the writes that had to be synced (loss.go)
//	a delay             moves and shortens it                     its window, and what runs in it (delay.go)
//	a crash             moves it from one system call to another  the calls between which it does harm (crash.go)
//	a partition, pause  lets all but some messages pass           the message that is lost or late (lasting.go)
//	slow links, jitter  lets all but some messages be on time     the few messages that are late (lasting.go)
//	a slow disk         lets all but some fsyncs be quick         the few fsyncs that are slow (lasting.go)
//	a request           gives each argument its first value       the argument, and its code (argument.go)
//
// Before a cause is confirmed, something weaker is tried in its place (control.go).
//
// Twins differ in the random numbers from their step on (luck.go). What only the failing twins do is a suspect
// (suspects.go).
//
// # Limits
//
//   - A crash or a stop is moved only if it ends one machine, and at most three seconds beyond its time.
//   - A write that survives keeps the earlier ones to its sector, so a cause may name a harmless write beside
//     the one that matters.
//   - Calls with the same stack are spared together, and the stack includes only the innermost 64 calls.
//   - Only errors of the disk, and writes to a connection that has been reset, can be made to succeed.
//   - A message is what one write or connect sends. On a stream it holds up the later ones.
//   - The message that a cause names comes from another run, so it may carry another value.
//   - Statements are known only in instrumented code. Elsewhere a delay is known by its system calls.
package experiments
