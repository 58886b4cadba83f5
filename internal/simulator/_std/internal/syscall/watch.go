package kernel

import (
	abi "internal/runtime"
	"time"
	"unsafe"
)

//go:linkname simSetOutput runtime.simSetOutput
func simSetOutput(o *abi.Output, print func(text string))

//go:linkname simRecentPanic runtime.simRecentPanic
func simRecentPanic() []byte

// outputs returns the part of the shared memory that bounds what machines print.
func outputs(plan *abi.Plan) *[abi.Machines]abi.Output {
	return &(*abi.Shared)(unsafe.Add(unsafe.Pointer(plan), -int(unsafe.Offsetof(abi.Shared{}.Plan)))).Output
}

// frameOutput makes what this process prints records of the run.
func (m *member) frameOutput() {
	o := &outputs(m.plan)[m.number]
	o.Printed, m.k.files.printed.out = 0, o
	simSetOutput(o, func(text string) {
		simHide()
		// The instant is that of Network.now, which the runtime cannot call while it holds a lock.
		m.k.print(text, instant(simNow()+1)) // println has no way to fail
		simShow()
	})
}

// watchOutput sends the harness the lines that have one of the texts of abi.EnvSigns.
func (m *member) watchOutput(texts string) {
	m.k.files.printed.signs = newSigns(texts, func(line []byte) {
		m.post(0, time.Duration(simNow())+least, abi.MailLine, line)
		if stack := simRecentPanic(); len(stack) > 0 {
			m.record(abi.Record{Kind: abi.RecordPanic}, "", unsafe.String(&stack[0], len(stack))) // printing the line has the same error
		}
	})
}

// resetOutputs forgets the output of the previous run in this process.
func resetOutputs() {
	for i := range 1 + self.machines() {
		o := &outputs(self.plan)[i]
		o.Spent, o.Printed, o.Used = 0, 0, [2]uint32{}
	}
}
