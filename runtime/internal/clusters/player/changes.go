//go:build go1.27

package player

import (
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// changes has what is done to a quiet cluster, and should change no answer. The hardest restart comes first,
// since during the milder ones the data may get to the disk.
var changes = []struct {
	view.Change
	do func(*Harness, *baseline)
}{
	{view.Leader, (*Harness).moveLeaders},
	{view.PowerCut, restartAll(view.PowerCut, scenario.PowerCut)},
	{view.Kill, restartAll(view.Kill, scenario.Kill)},
	{view.Stop, restartAll(view.Stop, scenario.Stop)},
	{view.Rolling, (*Harness).restartEach},
}

const (
	downTime     = 2 * time.Second // in which the others can elect a leader
	electionTime = time.Second     // after which the first view is likely to be answered
)

// moveLeaders asks each machine to give up the leadership. So most replicas lead once, and answer the reads.
func (h *Harness) moveLeaders(base *baseline) {
	for _, machine := range h.viewers() {
		var calls []view.Move
		var texts []string
		for _, client := range h.Views {
			calls = append(calls, client.MoveLeader(machine, base.of[machine], h.order)...)
		}
		for _, call := range calls {
			texts = append(texts, call.Text)
		}
		if len(calls) > 0 {
			happened, noise := briefly(texts)+" on "+machine, len(h.viewed.Noise)
			lifecycle("the harness: " + happened)
			time.Sleep(electionTime)
			h.expect(base, view.Leader, machine, happened)
			h.noteWriters(calls, h.viewed.Noise[noise:])
		}
	}
}

// restartEach restarts one machine after the other, in the mildest way that its faults allow.
func (h *Harness) restartEach(base *baseline) {
	limits, viewers := h.Scope(), h.viewers()
	for _, machine := range h.names[1:] {
		if verb, allowed := limits.MildestRestart(machine); allowed || limits.Changes()&view.Rolling == 0 {
			h.restartTogether(verb, machine)
			through := machine
			if base.of[machine] == nil {
				through = viewers[0]
			}
			h.expect(base, view.Rolling, through, verb.String()+" and start of "+machine)
		}
	}
}

// restartAll returns the change that ends all machines at once, as far as their faults allow that.
func restartAll(c view.Change, verb scenario.Verb) func(*Harness, *baseline) {
	return func(h *Harness, base *baseline) {
		machines := h.Scope().Restartable(verb)
		if len(machines) == 0 { // a scenario may have any fault
			machines = h.names[1:]
		}
		h.restartTogether(verb, machines...)
		for _, machine := range h.viewers() {
			h.expect(base, c, machine, verb.String()+" and start of "+strings.Join(machines, ", "))
			if h.order.Learn { // the noise is the same on all
				break
			}
		}
	}
}

func (h *Harness) restartTogether(verb scenario.Verb, machines ...string) {
	for _, machine := range machines {
		h.hangUp(machine)
	}
	h.TakeDown(verb, machines...)
	time.Sleep(downTime)
	h.Start(machines...)
	time.Sleep(max(electionTime, h.Startup))
}
