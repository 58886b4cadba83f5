//go:build go1.27

package player

import (
	"os"
	"runtime/debug"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// observer listens to this process for the whole run.
var observer probe.Listener

// observe makes this process hand over at its end what its annotations and edges have
// touched: it appends that to a file of the run. In place of events, of which it does
// not know, it notes the time.
func observe(oneProcess bool) *reporter {
	dir := control.OwnDir()
	plan, err := share(nil)
	must(err)
	block := control.BlockOf(control.HeadOf(plan))
	counters := probe.Counters()
	clear(counters)
	probe.Enable()
	probe.Begin(0)
	began, start := Now(), time.Now()
	probe.Clock(func() uint32 { return uint32((began + time.Since(start)) / time.Microsecond) })
	aimed, places := spec.Aims(), lastVisits{}
	observer.Reach = func(place probe.ID, named bool) {
		if aimed[place] {
			mark(uint64(1 + place))
		} else if named && places.rare(place, time.Since(start)) {
			mark(0)
		}
	}
	observer.Compare = agree
	if (probe.Run{}).Race() {
		observer.Hide = hide
	}
	probe.Run{}.Listen(&observer)
	if plan.Watch.Annotations {
		probe.Trace(traceLine)
	}
	beginHistory(block.Script.Spans)
	if machine, _ := Machine(); machine > 0 || oneProcess { // the clients may share code with the servers
		probe.Run{}.Mutate(&block.Mutants)
	}
	probe.Run{}.CountFaults(&block.Faults)
	beginPassages(plan)
	r := watchStates(plan, oneProcess)
	os.Getenv(abi.EnvRun) // its lock takes simulated time, without which recorded runs would not repeat
	ending := false
	run.PassKnownAnnotations(func(v *probe.Violation) {
		// Only the first is recorded, as an annotation in a loop would fill the timeline.
		if !ending && block.Status.Passed.Add(run.Failure{Check: v.Oracle, Text: v.Error()}) {
			record(abi.Record{Kind: abi.RecordSaid}, "", v.Error())
		}
	})
	observer.Fail = func(v *probe.Violation) {
		if ending {
			select {} // what happens on a dying machine does not count
		}
		stop(v, block)
	}
	probe.Run{}.Listen(&observer)
	must(last(func() func() {
		ending = true
		endPassages()
		probe.Trace(nil)
		probe.Run{}.Unlisten(&historian)
		probe.Run{}.Unlisten(&listener)
		probe.Run{}.ObserveSites(probe.SiteObserver{})
		probe.End()
		all := control.EncodeFeedback(counters)
		return func() {
			if plan.Watch.Census {
				recordGoroutines(plan, began)
			}
			if block.Status.Healed {
				recordExamination(dir)
			}
			must(dir.WriteFeedback(all))
		}
	}))
	return r
}

// traceLine records a line of probe.Trace: an annotation, or what the program logs by probe.Logf.
func traceLine(line string) {
	if strings.HasPrefix(line, "    ijon ") {
		record(abi.Record{Kind: abi.RecordAnnotation}, "", line)
	} else {
		record(abi.Record{Kind: abi.RecordPrinted}, "", line+"\n")
	}
}

// stop ends this process like a panic that is not recovered.
func stop(v *probe.Violation, b *control.Block) {
	probe.Violated(v.Oracle)
	machine, _ := Machine()
	b.Status.Violator |= spec.Only(machine)
	message := strings.ReplaceAll(v.Error(), "\n", "\n\t") // as the Go runtime indents it
	record(abi.Record{Kind: abi.RecordCrash}, "", "panic: "+message+"\n\n"+string(debug.Stack()))
	forgetTail()
	os.Exit(2)
}

// lastVisits are when the program has come to each place last.
type lastVisits map[probe.ID]time.Duration

// rare notes a visit. It reports whether there was none for a second.
func (v lastVisits) rare(place probe.ID, at time.Duration) bool {
	last, seen := v[place]
	v[place] = at
	return !seen || at-last > time.Second
}
