//go:build go1.27

package player

import (
	"os"
	"time"
	"unsafe"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// This file is the run of a wire.Experiment. It counts and records the points of each machine, and lets a
// step act at one of them. Recording takes no simulated time, and does not allocate.

// pointName is the name of the visit by which a machine reports that it has reached the point of a step.
const pointName = 0x746e696f70

// mostPoints bounds the points that a run records. Later ones are only counted.
const mostPoints = 200_000

// recordedStacks has the hashes of the stacks that this process has recorded in its current run. A hash that
// another has displaced is recorded again.
var recordedStacks [1 << 13]uint32

// beginTrail makes this process report its system calls, if the run is an experiment.
func (r *reporter) beginTrail() {
	if !r.block.Experiment.On {
		must(onCalls(nil))
		return
	}
	clear(recordedStacks[:])
	must(onCalls(r.systemCall))
}

// callsBegan has when the latest system call of each goroutine began. Other goroutines make calls during an fsync.
var callsBegan [1 << 12]time.Duration

func callBegan(goroutine uint32) *time.Duration {
	return &callsBegan[goroutine%uint32(len(callsBegan))]
}

// systemCall is the function of abi.OpCalls.
func (r *reporter) systemCall(c abi.Call) abi.Spare {
	m, _ := Machine()
	if c.Kind == "" {
		r.delay(m, c.Goroutine)
		began, spared := r.block.Experiment.Begin(m, Now(), uint32(c.Stack))
		*callBegan(c.Goroutine) = began
		return spared
	}
	if m >= 0 {
		r.point(m, c, 0, c.Errno == 0 && c.Kind != abi.CallPrint && c.Kind != "connect")
	}
	return 0
}

// delay puts the calling goroutine to sleep, if it is the one that the experiment holds back.
func (r *reporter) delay(m int, goroutine uint32) {
	if x := &r.block.Experiment; x.Delayed != 0 && x.Delayed == goroutine && x.Machine == m && x.Within(Now()) {
		sleepUntil(x.Until)
	}
}

// latestReach is memory for reach.
var latestReach control.Reach

// reach returns what the census of an experiment records of a visit, beside its site. Only errors get a stack,
// because a run has thousands of other sites.
func (r *reporter) reach(site int) string {
	x := &r.block.Experiment
	if !x.On {
		return ""
	}
	latestReach = control.Reach{Request: uint32(currentRequest())}
	if x.Errors.Has(site) {
		latestReach.Stack = recordStackOnce(where().Stack)
	}
	return unsafe.String((*byte)(unsafe.Pointer(&latestReach)), unsafe.Sizeof(latestReach))
}

// recordStackOnce records the current stack if its hash is new, and returns the hash as a record has it.
func recordStackOnce(stack uint64) uint32 {
	hash := uint32(stack)
	if known := &recordedStacks[hash>>1%uint32(len(recordedStacks))]; *known != hash && hash != 0 {
		*known = hash
		recordStack(stack)
	}
	return hash
}

// sitePoint makes a point of the visit of a site, if the experiment asks for that.
func (r *reporter) sitePoint(m, site int) {
	if x := &r.block.Experiment; x.Sites && x.Machine == m && x.Within(Now()) {
		at := where()
		r.point(m, abi.Call{Where: at, Kind: wire.PointSite}, 1+site, true)
		r.delay(m, at.Goroutine)
	}
}

// point records a point. If it counts, the machine stops there if it is that of the waiting step.
func (r *reporter) point(m int, c abi.Call, site int, counts bool) {
	x, number := &r.block.Experiment, 0
	if counts {
		x.Points[m]++
		number = x.Points[m]
	}
	if x.Records++; x.Records <= mostPoints {
		recordPoint(abi.Record{Machine: uint8(m), Step: int32(number)}, c, site)
	}
	if m != x.Machine || number != x.Point || !x.Moves(r.block.Status.Step) {
		return
	}
	s := visitReport{Name: pointName, site: site, asks: true}
	if m == 0 {
		r.ask(s)
	} else {
		s.Stops = true
		s.report()
	}
}

// markTrigger records that the calling goroutine visits the trigger of the waiting step.
func markTrigger(block *control.Block) {
	if block.Experiment.On {
		recordPoint(abi.Record{Step: int32(block.Status.Step)}, abi.Call{Where: where(), Kind: wire.PointTrigger}, 0)
	}
}

// markActed records on which machines a step acts at some time.
func (st *stepper) markActed(s *compiled.Step, at time.Duration, on spec.Set) {
	if !st.block.Experiment.On {
		return
	}
	for m := range st.names {
		if on.Has(m) {
			recordPoint(abi.Record{Machine: uint8(m), Step: int32(s.Number), At: int64(at)}, abi.Call{Kind: wire.PointActed, Name: st.names[st.triggers.it]}, 0)
		}
	}
}

// reseed makes all that is random follow from the seed of a step, and from the salt of an experiment.
func (st *stepper) reseed(s *compiled.Step, at time.Duration) {
	x := &st.block.Experiment
	from := func(at time.Duration) {
		st.inject(s, compiled.Injection{Kind: abi.Reseed, From: spec.Clients | st.names.Servers(), At: at, Until: at, Arg: x.Seed(s.Number, at, s.Seed)})
	}
	from(at)
	if x.On && x.Step == s.Number && x.SaltAt > at {
		from(x.SaltAt)
	}
}

// pointText is memory for recordPoint.
var pointText [2048]byte

// recordPoint completes and writes the record of a point, after that of its stack if this is new.
func recordPoint(r abi.Record, c abi.Call, site int) {
	r.Kind, r.Count = control.RecordPoint, recordStackOnce(c.Stack)
	head := control.PointHead{
		Began: *callBegan(c.Goroutine), Late: time.Duration(c.Late), Packet: int64(c.Packet),
		Goroutine: c.Goroutine, Errno: int32(c.Errno), Site: int32(site),
	}
	const headSize = int(unsafe.Sizeof(head))
	head.NameSize = int32(copy(pointText[headSize:len(pointText)/2], c.Name))
	size := headSize + int(head.NameSize)
	size += copy(pointText[size:], c.To)
	copy(pointText[:], control.BytesOf(&head))
	text := pointText[:size]
	record(r, c.Kind, unsafe.String(&text[0], len(text)))
}

// cueAtPoint is cue for the step that an experiment moves. The step's own trigger still stops machines for a
// moment, so that the run is the same until the point.
func (st *stepper) cueAtPoint(s *compiled.Step) (at time.Duration, came bool) {
	x := &st.block.Experiment
	if !st.triggers.awaitTrigger(s, x.Until) {
		os.Exit(0)
	}
	st.pause(s, x.Until, true)
	return soonest(), true
}

// movedTarget returns the machines of a step that an experiment moves, and sets what "it" means from now on.
// A role may be with another machine at another time.
func (st *stepper) movedTarget(s *compiled.Step) spec.Set {
	x := &st.block.Experiment
	if st.triggers.it = x.It; s.Target.Kind == scenario.Named {
		return s.Target.Machines
	}
	return spec.Only(x.Machine)
}
