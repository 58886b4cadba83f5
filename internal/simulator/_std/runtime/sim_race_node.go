//go:build race

package runtime

import (
	"internal/goarch"
	"unsafe"
)

// In a host, the detector sees only the library. An access counts for the innermost call whose file is not neutral.
// The kinds of files are described in runtime/internal/nodes/goroutines.
const (
	simNeutralFile = 1 + iota
	simLibraryFile
	simHarnessFile
	simOwnFile
)

var simRaceHost struct {
	world *g      // makes the run, or nil
	files []uint8 // kinds, by the offset of the name in filetab
	code  []uint8 // kinds, by the offset in the text; 0 until it is needed
	taken int     // reports that were made during runs

	watched bool // a goroutine of a node has run the code of a library
}

// simRaceMute is 0 before the first run. It is the context of the world and of hidden goroutines of nodes, for
// which the detector records nothing. So checks and timelines do not change what it remembers.
var simRaceMute uintptr

//go:linkname simRaceCalls github.com/ijongo/ijongo/runtime/internal/nodes/goroutines.detector
var simRaceCalls = struct {
	begin            func(kindOf func(file string) uint8)
	run              func(reportFD uintptr, play func())
	reports          func() int
	hide, show       func()
	acquire, release func(unsafe.Pointer)
	watched          func() bool
}{simRaceBegin, simRaceRun, RaceErrors, simHide, simShow, simRaceAcquire, simRaceRelease, simRaceWatched}

func simRaceWatched() bool { return simRaceHost.watched }

//go:linkname simTsanReset _ZN6__tsan7DoResetEPNS_11ThreadStateEm
//go:linkname simTsanSetReportFD __sanitizer_set_report_fd
//go:linkname simTsanWrite __tsan_write
//go:linkname simTsanWritePC __tsan_write_pc
//go:linkname simTsanWriteRange __tsan_write_range
//go:linkname simTsanReadRange __tsan_read_range
//go:linkname simTsanFuncEnter __tsan_func_enter
//go:cgo_import_static _ZN6__tsan7DoResetEPNS_11ThreadStateEm
//go:cgo_import_static __sanitizer_set_report_fd
var simTsanReset, simTsanSetReportFD, simTsanWrite, simTsanWritePC, simTsanWriteRange, simTsanReadRange, simTsanFuncEnter byte

func simRaceBegin(kindOf func(file string) uint8) {
	h, m := &simRaceHost, &firstmoduledata
	h.files = make([]uint8, len(m.filetab))
	for at := 0; at < len(h.files); {
		name := gostringnocopy(&m.filetab[at])
		h.files[at] = kindOf(name)
		at += len(name) + 1
	}
	size := m.maxpc - m.minpc
	h.code = unsafe.Slice((*uint8)(sysAllocOS(size, "kinds of code")), size)
	simRaceMute = racegostart(0)
	racecall(&__tsan_go_ignore_sync_begin, simRaceMute, 0, 0, 0)
}

func simRaceRun(reportFD uintptr, play func()) {
	h, gp := &simRaceHost, getg()
	own := gp.racectx
	before := RaceErrors()
	racecall(&simTsanReset, own, 0, 0, 0) // what a run finds must not depend on earlier ones
	racecall(&simTsanSetReportFD, reportFD, 0, 0, 0)
	simHide()
	gp.racectx = simRaceMute
	h.world = gp
	defer func() {
		h.world = nil
		gp.racectx = own
		simShow()
		racefingo() // what follows happens after all that the nodes have done
		racecall(&simTsanSetReportFD, 2, 0, 0, 0)
		h.taken += RaceErrors() - before
	}()
	play()
}

// simRaceStart gives a new goroutine its context.
func simRaceStart(gp, parent *g, pc uintptr) {
	world := simRaceHost.world
	hidden := parent.simHidden != 0
	gp.raceignore = 0
	if world == nil || !simHosted(gp) {
		gp.racectx = racegostart(pc)
		simHideNew(gp, hidden)
		return
	}
	if parent == world { // it is always hidden once
		hidden = parent.simHidden > 1
	}
	gp.simHidden = 0
	switch {
	case hidden:
		gp.racectx = simRaceMute
		gp.simHidden = 1
		gp.raceignore = 1
		return
	case simKindAt(pc) == simOwnFile:
		gp.racectx = racectxstart(pc, simRaceMute)
	default:
		gp.racectx = racegostart(pc)
	}
	// The stack begins with an address that stands for the life of the node. Reports then say whose the
	// accesses are, and the detector takes none for a repetition of an earlier life's. It omits the first call.
	for range 2 {
		racecall(&simTsanFuncEnter, gp.racectx, simLifeBase+16*simNodeOf(gp).life, 0, 0)
	}
}

// simLifeBase is above all code.
const simLifeBase = 1 << 40

// simRaceFires is called before a timer runs. One context for all would order what they start and wake.
func simRaceFires(ts *timers) {
	if simRaceHost.world == nil {
		return
	}
	if ts.raceCtx != 0 {
		racectxend(ts.raceCtx)
	}
	ts.raceCtx = racectxstart(0, simRaceMute)
}

//go:nosplit
func simRaceAcquire(p unsafe.Pointer) { racecall(&__tsan_acquire, getg().racectx, uintptr(p), 0, 0) }

//go:nosplit
func simRaceRelease(p unsafe.Pointer) {
	racecall(&__tsan_release_merge, getg().racectx, uintptr(p), 0, 0)
}

// simRaceAccess takes the place of a call of the detector for a read or a write. The variables of a harness count
// as atomic, because what the library passes through them would be under a lock in a real program.
//
//go:nosplit
func simRaceAccess(call *byte, addr, a, b uintptr) {
	gp := getg()
	kind := simCallerKind()
	if kind == simLibraryFile {
		racecall(call, gp.racectx, addr, a, b)
		return
	}
	isLocal := gp.stack.lo <= addr && addr < gp.stack.hi
	if kind == simOwnFile || isLocal {
		return
	}
	end := addr + 1
	if call == &simTsanReadRange || call == &simTsanWriteRange {
		end = addr + min(a, 16*goarch.PtrSize) // each word costs a vector clock
	}
	writes := call == &simTsanWrite || call == &simTsanWritePC || call == &simTsanWriteRange
	for word := alignDown(addr, goarch.PtrSize); word < end; word += goarch.PtrSize {
		if writes {
			simRaceRelease(unsafe.Pointer(word))
		} else {
			simRaceAcquire(unsafe.Pointer(word))
		}
	}
}

// simCallerIsOwn reports whether ijongo synchronizes, and not the program.
//
//go:nosplit
func simCallerIsOwn() bool { return simCallerKind() == simOwnFile }

//go:nosplit
func simCallerKind() uint8 {
	gp := getg()
	if simRaceHost.world == nil || gp.sim == 0 || gp != gp.m.curg {
		return simLibraryFile
	}
	for fp := getfp(); gp.stack.lo <= fp && fp < gp.stack.hi; fp = *(*uintptr)(unsafe.Pointer(fp)) {
		if kind := simKindAt(*(*uintptr)(unsafe.Pointer(fp + goarch.PtrSize))); kind != simNeutralFile {
			if kind == simLibraryFile && gp.simHidden == 0 {
				simRaceHost.watched = true
			}
			return kind
		}
	}
	return simLibraryFile
}

// simKindAt returns the kind of the call that returns to pc.
//
//go:nosplit
func simKindAt(pc uintptr) uint8 {
	code := simRaceHost.code
	at := pc - firstmoduledata.minpc
	if at >= uintptr(len(code)) {
		return simNeutralFile
	}
	if code[at] == 0 {
		systemstack(func() { code[at] = simFindKind(pc - 1) })
	}
	return code[at]
}

func simFindKind(pc uintptr) uint8 {
	f := findfunc(pc)
	if !f.valid() {
		return simNeutralFile
	}
	files := simRaceHost.files
	for u, frame := newInlineUnwinder(f, pc); frame.valid(); frame = u.next(frame) {
		name, _ := u.fileLine(frame)
		at := uintptr(unsafe.Pointer(unsafe.StringData(name))) - uintptr(unsafe.Pointer(&f.datap.filetab[0]))
		if at < uintptr(len(files)) && files[at] != simNeutralFile {
			return files[at]
		}
	}
	return simNeutralFile
}
