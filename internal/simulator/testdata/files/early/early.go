// Package early imports so little that it is initialized before package os.
package early

import "syscall"

// Unlink is the outcome of removing a file, on a machine.
var Unlink error

func init() {
	if _, ok := syscall.Getenv("IJONGO_DISK"); ok {
		Unlink = syscall.Unlink("f")
	}
}
