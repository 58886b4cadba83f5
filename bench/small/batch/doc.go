// Package batch is a store of streams with the bug of nats-server 8369: a rival in a gap.
//
// A batch is staged under the lock, and collected under the lock again. An update that turns atomic
// batches off discards what is staged. If it comes in between, the batch takes its sequence numbers
// and is acknowledged, without its messages.
package batch
