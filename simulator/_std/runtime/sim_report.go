package runtime

import (
	"internal/stringslite"
	"unsafe"
)

// simFile is a text file that the runtime writes. What a line has are fields,
// separated by tabs.
type simFile struct {
	name string
	open bool
	more bool // packets and disks too: its name was given as +NAME, or as *NAME
	all  bool // the latter: packets with all their bytes
	fd   int32
	n    int
	text [1 << 14]byte
}

// simReport gets a line for each disturbance, for each leak, for each spot, and for the end.
// simTrace gets one for each turn.
var simReport, simTrace simFile

// create opens the file. One that is not asked for takes a descriptor all the same, so that
// the program's are numbered alike with and without it.
func (f *simFile) create() {
	if f.name == "" {
		open(unsafe.StringData("/dev/null\x00"), _O_RDONLY|_O_CLOEXEC, 0) // a failure only shifts the numbers
		return
	}
	name := f.name
	f.all = name[0] == '*'
	if f.more = f.all || name[0] == '+'; f.more {
		name = name[1:]
	}
	const flags = 0x241                                // O_WRONLY|O_CREAT|O_TRUNC
	f.fd = open(unsafe.StringData(name), flags, 0o666) // it ends in a zero byte, as all variables do
	if f.fd < 0 {
		simBadEnv("IJONGO_REPORT and IJONGO_TRACE", "cannot write "+f.name)
	}
	f.open = true
}

func (f *simFile) string(s string) {
	for len(s) > 0 {
		if f.n == len(f.text) {
			f.flush()
		}
		k := copy(f.text[f.n:], s)
		f.n += k
		s = s[k:]
	}
}

func (f *simFile) number(n uint64) {
	if n >= 10 {
		f.number(n / 10)
	}
	f.string("0123456789"[n%10 : n%10+1])
}

func (f *simFile) flush() {
	for p := 0; p < f.n; {
		k := write1(uintptr(f.fd), unsafe.Pointer(&f.text[p]), int32(f.n-p))
		if k <= 0 {
			f.open = false // the disk is full: without its last line the file says so
			break
		}
		p += int(k)
	}
	f.n = 0
}

func (f *simFile) frame(name, file string, line int) {
	f.string(name)
	f.string(" ")
	f.string(file)
	f.string(":")
	f.number(uint64(line))
}

// stack writes up to most frames of gp, which does not run, the innermost first, and
// leaves out those of the runtime.
func (f *simFile) stack(gp *g, most int) {
	n := 0
	var u unwinder
	for u.initAt(gp.sched.pc, gp.sched.sp, gp.sched.lr, gp, unwindSilentErrors); u.valid() && n < most; u.next() {
		for iu, uf := newInlineUnwinder(u.frame.fn, u.symPC()); uf.valid() && n < most; uf = iu.next(uf) {
			name := iu.srcFunc(uf).name()
			if simInner(name) {
				continue
			}
			if n++; n > 1 {
				f.string(";")
			}
			file, line := iu.fileLine(uf)
			f.frame(name, file, line)
		}
	}
	if n == 0 { // all of it belongs to the standard library
		file, line := funcline(findfunc(gp.startpc), gp.startpc)
		f.frame(funcname(findfunc(gp.startpc)), file, int(line))
	}
}

// simInner reports whether a function belongs to what a goroutine waits in.
func simInner(name string) bool {
	for _, p := range [...]string{"runtime.", "sync.", "internal/", "time."} {
		if stringslite.HasPrefix(name, p) {
			return true
		}
	}
	return false
}

// simReportDisturbance notes that gp goes on so much later, or after the others if length is 0.
func simReportDisturbance(gp *g, length int64) {
	f := &simReport
	if !f.open {
		return
	}
	f.string("delay\t")
	f.number(simDisturb.number)
	f.string("\t")
	f.number(uint64(simClock.now))
	f.string("\t")
	f.number(uint64(length))
	f.string("\t")
	start := findfunc(gp.startpc)
	file, line := funcline(start, gp.startpc)
	f.string(funcname(start))
	f.string("\t")
	f.string(file)
	f.string(":")
	f.number(uint64(line))
	f.string("\t")
	f.stack(gp, 32)
	f.string("\n")
}

// simLeak notes that the run may not be the same again.
//
//go:linkname simLeak
func simLeak(what string) {
	if f := &simReport; f.open {
		f.string("leak\t")
		f.string(what)
		f.string("\n")
	}
}

func simReportEnd(cause string, code int) {
	if f := &simReport; f.open {
		f.spots()
		if simTests.seed != "" && simTests.children() {
			f.string("children\n")
		}
		f.string("end\t")
		f.string(cause)
		f.string("\t")
		f.number(uint64(code))
		f.string("\t")
		f.number(sim.hash)
		f.string("\t")
		f.number(simTurn.n)
		f.string("\t")
		f.number(uint64(simClock.now))
		f.string("\t")
		f.number(uint64(simDisturb.drawn))
		f.string("\t")
		f.number(simDisturb.points)
		f.string("\n")
		f.flush()
	}
	if simTrace.open {
		simTrace.flush()
	}
}

func simTraceTurn(gp *g) {
	f := &simTrace
	if !f.open {
		return
	}
	f.number(simTurn.n)
	f.string("\t")
	f.number(uint64(gp.sim))
	f.string("\t")
	f.number(uint64(simNow()))
	f.string("\t")
	f.stack(gp, 4)
	f.string("\n")
}

// simTraceGC writes a line for a collection: that of goroutine 0, with what the members
// have allocated.
func simTraceGC() {
	f := &simTrace
	if !f.open {
		return
	}
	f.number(simTurn.n)
	f.string("\t0\t")
	f.number(uint64(simNow()))
	f.string("\truntime.GC after ")
	f.number(uint64(simAllocated()))
	f.string(" bytes\n")
}
