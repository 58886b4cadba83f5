package runtime

import (
	simabi "internal/runtime"
	"unsafe"
)

// In a run of package cluster, what a program prints with print and println goes to its kernel,
// like a write to standard error. The report of a crash cannot, as the runtime may be broken by
// then. It is written directly, and its message is added to the tail of the machine's output.

// A simOutput is where a machine prints. It is zero outside a run.
type simOutput struct {
	shared *simabi.Output
	print  func(text string)
}

// simPrinter is guarded by debuglock.
var simPrinter struct {
	text   [4 << 10]byte // of the current statement
	n      int
	direct bool // the kernel is not to be called
	crash  int  // how many more bytes of a crash's message are kept
}

// simSetOutput sets the output of the caller's machine. The function must not block.
//
//go:linkname simSetOutput
func simSetOutput(shared *simabi.Output, print func(text string)) {
	getg().simOwn().output = simOutput{shared, print}
}

// simPrints takes a part of a print statement, or reports false if it is to be written directly.
func simPrints(gp *g, b []byte) bool {
	if !sim.asked || gp == nil || gp.m == nil || gp.m.curg == nil {
		return false
	}
	p, o := &simPrinter, &gp.m.curg.simOwn().output
	if o.print == nil {
		return false
	}
	if gp.sim == 0 || p.direct || gp.m.dying > 0 || gp.m.mallocing != 0 {
		if !p.direct { // the runtime throws in the middle of a statement
			writeErr(p.text[:p.n])
			p.n = 0
		}
		simKeepCrash(o.shared, b)
		return false
	}
	for len(b) > 0 {
		n := copy(p.text[p.n:], b)
		if b, p.n = b[n:], p.n+n; p.n == len(p.text) {
			simPrinted()
		}
	}
	return true
}

// simPrinted is called at the end of a print statement.
func simPrinted() {
	p, gp := &simPrinter, getg()
	if p.n == 0 || gp.sim == 0 {
		return
	}
	text := slicebytetostringtmp(&p.text[0], p.n) // unsafe.String may panic, which has write barriers
	p.n, p.direct = 0, true
	gp.simOwn().output.print(text)
	p.direct = false
}

// simKeepCrash adds the message of a crash to the tail. It ends at the empty line before the
// stacks, which may differ between equal runs.
func simKeepCrash(o *simabi.Output, b []byte) {
	p := &simPrinter
	if s := slicebytetostringtmp(unsafe.SliceData(b), len(b)); p.crash == 0 && (s == "panic: " || s == "fatal error: ") {
		p.crash = simabi.TailSize / 2
		simKeepByte(o, '\n')
	}
	for i := 0; i < len(b) && p.crash > 0; i++ {
		if p.crash--; !simKeepByte(o, b[i]) {
			p.crash = 0
		}
	}
}

// simKeepByte adds c to the tail, unless that would make an empty line.
func simKeepByte(o *simabi.Output, c byte) bool {
	if c == '\n' && (o.Printed == 0 || o.Tail[(o.Printed-1)%simabi.TailSize] == '\n') {
		return false
	}
	o.Tail[o.Printed%simabi.TailSize] = c
	o.Printed++
	return true
}
