// Package experiment explains a failure to the user, by changing one thing in the failing run.
//
// Code that failing runs share is only a suspect. A deterministic simulator can do better: it repeats the run
// with one change, and sees whether the failure goes away (Fariha et al., "Causality-guided adaptive
// interventional debugging", SIGMOD 2020). [Diagnose] first leaves out each step, and then examines the steps
// that are needed:
//
//	the failure needs   the experiment                            the cause
//	an error            lets the calls of some stacks succeed     the calls whose failure matters (cluster_loss.go)
//	a power cut         lets the writes of some stacks survive    the writes that had to be synced (cluster_loss.go)
//	a delay             moves and shortens it                     its window, and what runs in it (cluster_delay.go)
//	a crash             moves it from one system call to another  the calls between which it does harm (cluster_crash.go)
//	a partition, pause  lets all but some messages pass           the message that is lost or late (cluster_lasting.go)
//	slow links, jitter  lets all but some messages be on time     the few messages that are late (cluster_lasting.go)
//	a slow disk         lets all but some fsyncs be quick         the few fsyncs that are slow (cluster_lasting.go)
//	a request           gives each argument its first value       the argument, and its code (cluster_argument.go)
//
// Before a cause is confirmed, something weaker is tried in its place (cluster_control.go).
//
// A cause stays a suspect while the failure may need a fault that was not examined (gaps.go). Once another cause is
// confirmed, a request and a crash at a fixed time count as examined when they were left out: they only set the scene.
//
// Nodes have their own experiments for delays, crashes and messages (nodes.go). Their twins differ in the seed of the
// whole run.
//
// # Luck
//
// Any change makes the rest of a run different, so a failure that needs luck may go away for no reason. The
// search for a cause therefore ends with two twins, which differ in that one thing. Each twin runs several
// times, and each time all that is random from the step on has another seed. The cause is confirmed if the one
// twin never fails, and the other does so often that Fisher's exact test finds the difference significant.
//
// What only the failing twins do is a suspect (cluster_suspects.go), and so is a cause that has not been confirmed.
//
// # Limits
//
//   - A cause says where the fault does its harm. The mistake may be in the code that recovers from it.
//   - A crash or a stop is moved only if it ends one machine, and at most three seconds beyond its time.
//   - A write that survives keeps the earlier ones to its sector, so a cause may name a harmless write beside
//     the one that matters.
//   - A power cut of a node is tried file by file (nodes_loss.go). Of the lost writes to that file, a cause names the latest.
//   - Calls with the same stack are spared together, and the stack includes only the innermost 64 calls.
//   - Only errors of the disk, and writes to a connection that has been reset, can be made to succeed.
//   - A message is what one write or connect sends. On a stream it holds up the later ones.
//   - The message that a cause names comes from another run, so it may carry another value.
//   - Statements are known only in instrumented code. Elsewhere a delay is known by its system calls.
package experiment
