//go:build go1.27 && !linux

package executor

import (
	"errors"
	"os/exec"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

var errSystem = errors.New("clusters are simulated on Linux only")

func runTogether(*exec.Cmd) error       { return errSystem }
func cacheInHugePages(string)           {}
func attributes() *syscall.SysProcAttr  { return nil }
func mapHead(string) (*abi.Head, error) { return nil, errSystem }
func unmapHead(*abi.Head) error         { return errSystem }
func sleepOn(*uint32, uint32)           {}
func cpuOf(int) time.Duration           { return 0 }
func wake(*uint32)                      {}
func closeOnExec(int)                   {}
