//go:build !linux
// +build !linux

package locks

// Serve does nothing: only Linux has simulated machines.
func Serve() {}
