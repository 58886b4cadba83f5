//go:build race

package runtime

import (
	simabi "internal/runtime"
	"internal/runtime/sys"
	"unsafe"
)

// The race detector has to see the program alone. What the simulation does is no race, since one
// goroutine runs at a time, and its locks must not order the program's accesses: those of Linux
// do not. So a goroutine can be hidden. The detector then ignores its accesses (racecalladdr) and
// its synchronization, and those of the goroutines and timers that it starts.
var simRace struct {
	reports int // that have been recorded
	record  simabi.Record
}

// simHide hides the calling goroutine until simShow. The calls nest.
//
//go:linkname simHide
func simHide() {
	getg().simHidden++
	RaceDisable()
}

//go:linkname simShow
func simShow() {
	RaceEnable()
	getg().simHidden--
}

// simHideNew hides a goroutine that has not run yet, if its parent is hidden or it keeps the machine.
func simHideNew(gp *g, hide bool) {
	if gp.simHidden = 0; hide {
		gp.simHidden = 1
		if gp.raceignore++; gp.raceignore == 1 {
			racecall(&__tsan_go_ignore_sync_begin, gp.racectx, 0, 0, 0)
		}
	}
}

// simHideSystem lets the system stack call instrumented code, until simShowSystem. It has no
// context of its own in the detector.
func simHideSystem() {
	gp := getg()
	gp.racectx, gp.simHidden = racectxstart(sys.GetCallerPC(), 0), 1
}

func simShowSystem() {
	gp := getg()
	racectxend(gp.racectx)
	gp.racectx, gp.simHidden = 0, 0
}

// simRecordRaces is called after each turn of a machine. If the detector has printed reports, it
// adds a record that says where and when. The run goes on as it would without them.
func simRecordRaces() {
	r := &simRace
	if !simCluster.on || simCluster.machine == 0 || RaceErrors() == r.reports {
		return
	}
	r.reports = RaceErrors()
	r.record = simabi.Record{Kind: simabi.RecordRace, Machine: uint8(simCluster.machine), At: simNow()}
	copy(r.record.Mark[:], simabi.RecordMark)
	write(2, unsafe.Pointer(&r.record), int32(unsafe.Sizeof(r.record)))
}
