// Package defrag is a store of keys with the bug of etcd 20650: two rare states overlap, and then a restart.
//
// A defragmentation copies the database, and replaces it by the copy unless a write has come meanwhile.
// The installation of a snapshot does not count as a write, so the copy can replace what it has
// installed. Memory is still right, and the loss shows only when the machine starts again.
package defrag
