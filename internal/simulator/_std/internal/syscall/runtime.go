package kernel

import (
	abi "internal/runtime"
	"syscall"
	"unsafe"
)

//go:linkname simPlan runtime.simPlan
func simPlan() (machine int32, plan *abi.Plan)

//go:linkname simAgreed runtime.simAgreed
func simAgreed() []abi.Agreed

//go:linkname simStarts runtime.simStarts
func simStarts(machine int32) (boots uint32)

//go:linkname simStartFails runtime.simStartFails
func simStartFails(machine int32)

//go:linkname simAlive runtime.simAlive
func simAlive(machine int32) bool

//go:linkname simPost runtime.simPost
func simPost(from, to int32, at int64, message []byte) bool

//go:linkname simTake runtime.simTake
func simTake() (from int32, at int64, message []byte)

//go:linkname simKeeps runtime.simKeeps
func simKeeps()

//go:linkname simAside runtime.simAside
func simAside(f func())

//go:linkname simHide runtime.simHide
func simHide()

//go:linkname simShow runtime.simShow
func simShow()

//go:linkname simStands runtime.simStands
func simStands(still int)

//go:linkname simDies runtime.simDies
func simDies(cause string)

//go:linkname simLast runtime.simLast
func simLast()

//go:linkname simNow runtime.simNow
func simNow() int64

//go:linkname simArguments runtime.simArguments
func simArguments() []string

//go:linkname simReseed runtime.simReseed
func simReseed(seed uint64)

//go:linkname simSkew runtime.simSkew
func simSkew(ns int64)

//go:linkname simSetAtPanic runtime.simSetAtPanic
func simSetAtPanic(f func())

//go:linkname simReports runtime.simReports
func simReports() (report, trace, shared string)

//go:linkname simReportPacket runtime.simReportPacket
//go:noescape
func simReportPacket(numbers []uint64, data []byte)

//go:linkname simReportFields runtime.simReportFields
//go:noescape
func simReportFields(kind, word, name, other string, numbers []uint64)

//go:linkname simNewGroup runtime.simNewGroup
func simNewGroup(machine unsafe.Pointer, number int, exit func(cause string, code int)) (group unsafe.Pointer)

//go:linkname simMachine runtime.simMachine
func simMachine() unsafe.Pointer

//go:linkname simDrain runtime.simDrain
func simDrain(group unsafe.Pointer)

//go:linkname simEndGroup runtime.simEndGroup
func simEndGroup(group unsafe.Pointer)

//go:linkname simBeginRun runtime.simBeginRun
func simBeginRun(seed uint64)

//go:linkname simEndRun runtime.simEndRun
func simEndRun()

//go:linkname simStart syscall.simStart
func simStart(argv0 string, argv []string, attr *syscall.ProcAttr) (pid int, err error)

// How a machine stands still, as the runtime numbers it.
const (
	allRun = iota
	pauses
	isDying
)
