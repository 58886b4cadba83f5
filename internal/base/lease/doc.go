// Package lease keeps a directory from being changed or removed while a process uses it.
//
// A lease is a lock on a file in the directory. Readers share it, and whoever writes or removes the directory has it
// alone. The kernel ends the leases of a process that dies, so none is ever stale. Unlike a process ID, a lock also
// means the same in all containers that share the directory.
//
// The package calls flock itself, because most callers must not wait for a lock, and package lockedfile of go-internal
// always does.
package lease
