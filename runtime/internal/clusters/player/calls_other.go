//go:build go1.27 && !linux

package player

import (
	"errors"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

type mail struct{ abi.Notice }

var errSystem = errors.New("clusters are simulated on Linux only")

func Machine() (int, bool)                { return 0, false }
func SimulatorVersion() int               { return abi.Version }
func Now() time.Duration                  { return 0 }
func share(*abi.Plan) (*abi.Plan, error)  { return nil, errSystem }
func publish(time.Duration) error         { return errSystem }
func answer(int, abi.Resume) error        { return errSystem }
func report([]byte)                       {}
func record(abi.Record, string, string)   {}
func boot(int, *abi.Program) error        { return errSystem }
func runInProcess(uint64, func()) error   { return errSystem }
func last(func() func()) error            { return errSystem }
func askForExamination(int, bool) error   { return errSystem }
func awaitCue(time.Duration)              {}
func markMain()                           {}
func giveCue()                            {}
func send(string)                         {}
func receive(*mail) (string, error)       { return "", errSystem }
func aside(f func())                      { f() }
func hide() func()                        { return func() {} }
func onDiskCalls(func(int, uint64)) error { return errSystem }
func locate(*abi.CallSite)                {}
func journal(*abi.Entry) bool             { return false }
func credit(*abi.Crediting) error         { return errSystem }
func currentRequest() int                 { return 0 }
func workFor(int)                         {}
func workOnlyFor(int)                     {}
func mark(uint64)                         {}
func agree(uint64, uint64) string         { return "" }

func onCalls(func(abi.Call) abi.Spare) error { return errSystem }
func where() abi.Where                       { return abi.Where{} }
func describeOwn() string                    { return "" }
