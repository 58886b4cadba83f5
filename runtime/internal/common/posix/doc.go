//go:build go1.27

// Package posix has the system calls of the engine that Windows lacks. There they fail or report
// nothing: the command is built for Windows only to name the container that does its work. It also
// has [RemoveAll], which the modes of files make necessary.
package posix

// NoLimit is the value of a resource limit that is not set, or a lower bound of it.
const NoLimit = 1 << 62

// Space describes a file system.
type Space struct {
	Size, Free uint64 // in bytes; Size is 0 if it has no limit or does not say
	NoInodes   bool   // all are in use
	Noexec     bool   // it is mounted so that no program runs from it
}
