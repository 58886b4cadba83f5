//go:build !linux

package process

import (
	"syscall"

	"github.com/ijongo/ijongo/internal/base/posix"
)

// Attributes puts a process into its own process group, so that processes that it starts
// end with it.
func Attributes(syscall.Signal) *syscall.SysProcAttr { return posix.OwnGroup() }
