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
	do func(*views, *baseline)
}{
	{view.Leader, (*views).moveLeaders},
	{view.PowerCut, restartAll(view.PowerCut, scenario.PowerCut)},
	{view.Kill, restartAll(view.Kill, scenario.Kill)},
	{view.Stop, restartAll(view.Stop, scenario.Stop)},
	{view.Rolling, (*views).restartEach},
}

const (
	downTime     = 2 * time.Second // in which the others can elect a leader
	electionTime = time.Second     // after which the first view is likely to be answered
)

// moveLeaders asks each machine to give up the leadership. So most replicas lead once, and answer the reads.
func (vw *views) moveLeaders(base *baseline) {
	for _, machine := range vw.viewers() {
		var calls []view.Move
		var texts []string
		for _, client := range vw.Views {
			calls = append(calls, client.MoveLeader(machine, base.of[machine], vw.order)...)
		}
		for _, call := range calls {
			texts = append(texts, call.Text)
		}
		if len(calls) > 0 {
			happened, noise := briefly(texts)+" on "+machine, len(vw.viewed.Noise)
			lifecycle("the harness: " + happened)
			time.Sleep(electionTime)
			vw.expect(base, view.Leader, machine, happened)
			vw.noteWriters(calls, vw.viewed.Noise[noise:])
		}
	}
}

// restartEach restarts one machine after the other, in the mildest way that its faults allow.
func (vw *views) restartEach(base *baseline) {
	limits, viewers := vw.Scope(), vw.viewers()
	for _, machine := range vw.names[1:] {
		if verb, allowed := limits.MildestRestart(machine); allowed || limits.Changes()&view.Rolling == 0 {
			vw.restartTogether(verb, machine)
			through := machine
			if base.of[machine] == nil {
				through = viewers[0]
			}
			vw.expect(base, view.Rolling, through, verb.String()+" and start of "+machine)
		}
	}
}

// restartAll returns the change that ends all machines at once, as far as their faults allow that.
func restartAll(c view.Change, verb scenario.Verb) func(*views, *baseline) {
	return func(vw *views, base *baseline) {
		machines := vw.Scope().Restartable(verb)
		if len(machines) == 0 { // a scenario may have any fault
			machines = vw.names[1:]
		}
		vw.restartTogether(verb, machines...)
		for _, machine := range vw.viewers() {
			vw.expect(base, c, machine, verb.String()+" and start of "+strings.Join(machines, ", "))
			if vw.order.Learn { // the noise is the same on all
				break
			}
		}
	}
}

func (vw *views) restartTogether(verb scenario.Verb, machines ...string) {
	for _, machine := range machines {
		vw.hangUp(machine)
	}
	vw.operator.TakeDown(verb, machines...)
	time.Sleep(downTime)
	vw.operator.Start(machines...)
	time.Sleep(max(electionTime, vw.Startup))
}
