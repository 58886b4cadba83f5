//go:build go1.27

package player

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// history records the operations of clients and the changes of states, in a run whose script asks
// for spans. In any other run these functions make no call and allocate nothing.
var history struct {
	wanted bool
	latest Invocation
	visit  probe.Visit                                    // that is being noted; a closure would be an allocation, which the run notices
	states [1 + spec.MaxMachines]map[string]*currentState // of the current process of each machine
}

type currentState struct {
	value   string
	changes int
}

// mostChanges bounds those of one state in one process, which count towards the limit of its output.
const mostChanges = 500

// beginHistory is called in each process of a run.
func beginHistory(wanted bool) {
	history.wanted, history.states = wanted, [len(history.states)]map[string]*currentState{}
	probe.Run{}.Unlisten(&historian)
	probe.Run{}.Unlisten(&listener) // it may end the process at a visit, so it has to come second
	if wanted {
		probe.Run{}.Listen(&historian)
	}
}

// historian listens to the states without changing the run.
var historian = probe.Listener{Kinds: probe.VisitValue | probe.VisitBin | probe.VisitNeverBin, Visit: func(v probe.Visit) {
	if (probe.Run{}).Race() {
		defer hide()()
	}
	history.visit = v
	aside(noteValue)
}}

// noteValue records the value of the state in history.visit, if that had another. It is called aside.
func noteValue() {
	name, value, isState := history.visit.State()
	m, _ := Machine()
	if !isState || m < 0 {
		return
	}
	if history.states[m] == nil {
		history.states[m] = map[string]*currentState{}
	}
	s := history.states[m][name]
	if s == nil {
		s = new(currentState)
		history.states[m][name] = s
	} else if s.value == value {
		return
	}
	switch s.value, s.changes = value, s.changes+1; {
	case s.changes <= mostChanges:
		record(abi.Record{Kind: control.RecordTaken}, name, value)
	case s.changes == mostChanges+1:
		record(abi.Record{Kind: control.RecordUntracked}, name, "")
	}
}

// An Invocation is an operation that has begun.
type Invocation int32

// Invoke records that an operation begins at a machine. The first word of what is its kind.
func Invoke(what, machine string) Invocation {
	if history.wanted {
		history.latest++
		recordAside(abi.Record{Kind: control.RecordInvoked, Step: int32(history.latest)}, machine, what)
	}
	return history.latest
}

// Complete records how the operation has ended. The latest line of the harness has to be the one
// that tells a reader.
func (i Invocation) Complete(result wire.Result) {
	if history.wanted {
		recordAside(abi.Record{Kind: control.RecordCompleted, Step: int32(i)}, "", string(result))
	}
}

// Supersede is the first call of a request whose workload reports its own operations. Those replace the request.
func Supersede() { history.latest.Complete("") }

func recordAside(r abi.Record, name, text string) { aside(func() { record(r, name, text) }) }
