//go:build !linux
// +build !linux

package cluster

import (
	"errors"
	"os/exec"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/abi"
)

// Clusters are simulated on Linux only.

type letter struct{ abi.Notice }

var errSystem = errors.New("clusters are simulated on Linux only")

func who() (int, bool)                   { return 0, false }
func share(*abi.Plan) (*abi.Plan, error) { return nil, errSystem }
func publish(time.Duration) error        { return errSystem }
func answer(int, abi.Resume) error       { return errSystem }
func report([]byte)                      {}
func record(abi.Record, string, string)  {}
func boot(int, *abi.Program) error       { return errSystem }
func inside(uint64, func()) error        { return errSystem }
func last(func() func()) error           { return errSystem }
func noteOrders(*abi.Orders) error       { return errSystem }
func simulatorVersion() int              { return abi.Version }
func awaitCue(time.Duration)             {}
func giveCue()                           {}
func tell(string)                        {}
func aside(f func())                     { f() }
func mark(uint64)                        {}
func agree(uint64, uint64) string        { return "" }
func now() time.Duration                 { return 0 }
func runTogether(*exec.Cmd) error        { return errSystem }
func cacheInHugePages(string)            {}
func attributes() *syscall.SysProcAttr   { return nil }
func hear(*letter) (string, error)       { return "", errSystem }
func mapHead(string) (*abi.Head, error)  { return nil, errSystem }
func unmapHead(*abi.Head) error          { return errSystem }
func sleepOn(*uint32, uint32)            {}
func wake(*uint32)                       {}
