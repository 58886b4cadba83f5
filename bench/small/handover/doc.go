// Package handover moves shards between machines. Its bug is a chain of three rare states, each of which
// opens the next, and ends in a step of recovery that is not safe against a crash, as in nats-server 7100.
//
// The source of a move crashes while it copies, so that it resumes the move. The destination crashes
// while the source retires its copy, so that the source rolls back. The rollback removes its intent
// before it restores the copy, and the source crashes in between. It then does not start again.
package handover
