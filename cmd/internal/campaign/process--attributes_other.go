//go:build !linux

package campaign

import (
	"syscall"

	"github.com/ijongo/ijongo/internal/base/posix"
)

// attributes puts a process into its own process group, so that processes that it starts
// end with it.
func attributes(syscall.Signal) *syscall.SysProcAttr { return posix.OwnGroup() }
