//go:build go1.27

package player

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file sends to the harness what suspicions wait for: the passages of annotations, and the events of the world.
// The harness sends its own to itself, so all take the same time, and arrive in the order of simulated time. The news of
// a crash travels the same way, and so follows the last passage of its process.

// passages is the state of this process. A program without suspicions makes no call for it, and allocates nothing.
var passages passageLog

type passageLog struct {
	plan *abi.Plan
	sent int // reports

	// These are only in the process of the harness.
	suspicions *suspicions
	judge      *judge          // nil until the first report has come
	own        []passageReport // those of the harness that are on their way
	requests   uint64          // that have begun

	timer    *time.Timer   // calls reportFaults
	reported time.Duration // the faults until then have been reported
	cut      spec.Set      // the machines that have had a partition, and no heal since
}

// A passageReport is an probe.Passage as the harness gets it. The harness adds the node and the moment.
type passageReport struct {
	abi.Visit // Call is passageCall
	passage   probe.Passage
	on        spec.Set // only an event of the world has several machines
	request   int      // as in a monitor.Moment
}

// passageCall tells such a report from that of a visit or an obligation.
const passageCall = obligationCall - 1

// reportsPerStop makes a server wait for the harness now and then. A loop may take no simulated time, and its reports
// would otherwise exceed abi.MailSize.
const reportsPerStop = 4096

// beginPassages is called in each process of a run.
func beginPassages(plan *abi.Plan) {
	passages = passageLog{plan: plan}
	observer.Passage = reportPassage
	probe.Run{}.Listen(&observer)
}

func (l *passageLog) misses() *control.Misses {
	return &control.BlockOf(control.HeadOf(l.plan)).Status.Misses
}

// reportPassage reports an annotation. A server stands still there if a step waits for a stage at that place.
func reportPassage(p probe.Passage) {
	defer probe.Hide()()
	m, _ := Machine()
	if m < 0 || p.Missed != 0 && passages.misses().Defer(m, &p) {
		return
	}
	r, t := passageReport{passage: p, on: spec.Only(m), request: currentRequest()}, &passages.plan.Trigger
	isAwaited := p.Missed == 0 && t.Group == compiled.GroupOf(p.Place) && spec.Set(t.Machines).Has(m)
	passages.sent++
	r.Stops = m > 0 && (isAwaited || passages.sent%reportsPerStop == 0)
	if isAwaited && m > 0 {
		markTrigger(control.BlockOf(control.HeadOf(passages.plan)))
	}
	r.send(m)
}

// reportEvent reports an event of the world on some machines, if a suspicion waits for it. Only the harness calls it.
func reportEvent(p probe.Passage, on spec.Set) {
	if on != 0 && (probe.Run{}).Awaits(p.Place) {
		defer probe.Hide()()
		passageReport{passage: p, on: on}.send(0)
	}
}

// send sends the report from a machine. Unless it is a miss, the misses that are yet to be reported go first.
func (r passageReport) send(from int) {
	if r.passage.Missed == 0 {
		for m, miss := range passages.misses().Take {
			passageReport{passage: miss, on: spec.Only(m)}.send(from)
		}
	}
	r.Call = passageCall
	if from == 0 {
		passages.own = append(passages.own, r)
	}
	report(control.BytesOf(&r))
}

// A Request is an operation that has begun, as suspicions see it. The zero value is one for which none waits.
type Request struct {
	values [probe.MaxValues]uint64
	on     spec.Set
}

// BeginRequest reports that an operation begins at a machine, unless that is down. If no server has that name, it begins
// at the clients.
func BeginRequest(operation, machine string) Request {
	su := passages.suspicions
	if su == nil || !(probe.Run{}).Awaits(probe.PlaceRequest) && !(probe.Run{}).Awaits(probe.PlaceAnswer) {
		return Request{}
	}
	passages.requests++
	m := max(0, su.names.Number(machine))
	r := Request{[probe.MaxValues]uint64{probe.TextValue(operation), passages.requests}, spec.Only(m)}
	if m == 0 || su.machines.lives[m].up {
		reportEvent(probe.Passage{Place: probe.PlaceRequest, Values: r.values}, r.on)
	}
	return r
}

// Answer reports that the operation has succeeded.
func (r Request) Answer() {
	reportEvent(probe.Passage{Place: probe.PlaceAnswer, Values: r.values}, r.on)
}

// awaitFaults makes sure that reportFaults is called when the next fault begins or ends that is an event of the world.
func (su *suspicions) awaitFaults() {
	awaits := probe.Run{}.Awaits
	if !awaits(probe.PlacePartition) && !awaits(probe.PlaceHeal) && !awaits(probe.PlacePowerCut) {
		return
	}
	next := time.Duration(compiled.Open)
	for i := range su.plan.faults {
		f := &su.plan.faults[i]
		for _, at := range [...]time.Duration{f.At, f.Until} {
			if (f.Kind == abi.Partition || f.Kind == abi.PowerCut) && at > passages.reported {
				next = min(next, at)
			}
		}
	}
	if passages.timer != nil {
		passages.timer.Stop()
	}
	if next < compiled.Open {
		passages.timer = time.AfterFunc(next-Now(), su.reportFaults)
	}
}

// reportFaults reports the partitions that have begun or ended, and the power cuts of machines that were down already.
func (su *suspicions) reportFaults() {
	now := Now()
	var unpowered, isolated, stillCut spec.Set
	for i := range su.plan.faults {
		f := &su.plan.faults[i]
		hasBegun := passages.reported < f.At && f.At <= now
		if f.Kind == abi.PowerCut && hasBegun {
			unpowered |= f.From &^ su.health.upServers()
		}
		if f.Kind != abi.Partition || f.From == 0 || f.To == 0 {
			continue
		}
		if hasBegun {
			isolated |= smallerSide(f.From, f.To)
		}
		if f.At <= now && now < f.Until {
			stillCut |= f.From | f.To
		}
	}
	cut := passages.cut | isolated
	passages.reported, passages.cut = now, cut&stillCut
	reportEvent(probe.Passage{Place: probe.PlacePowerCut}, unpowered)
	reportEvent(probe.Passage{Place: probe.PlacePartition}, isolated)
	reportEvent(probe.Passage{Place: probe.PlaceHeal}, cut&^stillCut)
	su.awaitFaults()
}

// smallerSide returns the side with fewer machines, or both if they are equal.
func smallerSide(a, b spec.Set) spec.Set {
	switch {
	case size(a) < size(b):
		return a
	case size(b) < size(a):
		return b
	}
	return a | b
}
