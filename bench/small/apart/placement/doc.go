// Package placement is a replicated controller that places shards on stores, and moves them. The
// leader does the work of a move, and a new leader first verifies the copy that its predecessor began.
//
// The bug is at the end of a chain. The leader changes while a shard is copied, so the copy is
// verified. A verification cannot be interrupted, so a further move is queued. Canceling that queued
// move does not release the room that it has reserved, which the store then lacks for ever.
//
// The shape: a chain of three rare states, of which the first is a leader change.
package placement
