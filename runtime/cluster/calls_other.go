//go:build !linux
// +build !linux

package cluster

import (
	"errors"
	"os/exec"
	"syscall"
	"time"
)

// Clusters are simulated on Linux only.

const maxMessage = 0

var errSystem = errors.New("clusters are simulated on Linux only")

func who() (int, bool)                  { return 0, false }
func start([]uint64) error              { return errSystem }
func boot(int, *program) error          { return errSystem }
func inside(uint64, func()) error       { return errSystem }
func last(func() func()) error          { return errSystem }
func noteOrders(*[1 << 16]uint64) error { return errSystem }
func tell(string)                       {}
func mark(uint64)                       {}
func agree(uint64, uint64) string       { return "" }
func now() time.Duration                { return 0 }
func runTogether(*exec.Cmd) error       { return errSystem }
func cacheInHugePages(string)           {}
func attributes() *syscall.SysProcAttr  { return nil }

func hear(*[16 + maxMessage]byte) (int, bool, time.Duration, string, error) {
	return 0, false, 0, "", errSystem
}
