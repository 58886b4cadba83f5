// Package compacted is a store of revisioned keys with the bug of etcd 21432: one option of one call.
//
// Only the machine that answers the client executes the read of a transaction. If that read is at a
// compacted revision, the transaction fails there, and writes on the other machines.
package compacted
