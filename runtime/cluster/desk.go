package cluster

import (
	"time"
	"unsafe"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/schedule"
	"github.com/ijongo/ijongo/runtime/internal/steer"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A desk is what a run and its runner say to each other. It lies in the memory that the
// machines share, so that what is on it does not change their heaps. The runner uses it before
// the run, while that is paused, and after it.
type desk struct {
	status  status
	monitor steer.Monitor
	entries ijon.Entries
	values  valueLog
	script  script
}

// A status says where a run is.
type status struct {
	acted [scenario.MaxSteps]time.Duration // when each step has, or 0

	step      int         // whose cue is awaited, or has come; the script's length after the last
	triggered bool        // the cue was a trigger, and it has come
	it        int         // the machine of the latest trigger
	trigger   abi.Trigger // which that was

	schedule.State
	violator set // machines that are ending because an annotation does not hold
}

// times returns when the steps have acted, as far as the run has got.
func (s *status) times() (all []time.Duration) {
	for i := 0; i < len(s.acted) && s.acted[i] != 0; i++ {
		all = append(all, s.acted[i])
	}
	return all
}

// A desk has to fit.
var _ [unsafe.Sizeof(abi.Head{}.Desk) - unsafe.Sizeof(desk{})]byte

func deskOf(head *abi.Head) *desk { return (*desk)(unsafe.Pointer(&head.Desk)) }

// headOf returns the shared memory that a shared plan is part of.
func headOf(plan *abi.Plan) *abi.Head {
	return (*abi.Head)(unsafe.Pointer(uintptr(unsafe.Pointer(plan)) - unsafe.Offsetof(abi.Head{}.Plan)))
}

// load puts a script on the desk of a run that has not begun. It touches no more of the
// sparse file than it needs.
func (d *desk) load(s *script) {
	d.status, d.values.used = status{}, 0
	d.monitor.Reset()
	d.script.settings, d.script.length = s.settings, s.length
	copy(d.script.steps[:], s.steps[:s.length])
	d.forgetEntries()
	d.hear(nil)
}
