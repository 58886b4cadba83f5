//go:build go1.27

package executor

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An audit compares the effects that the steps of a run have had with the effects that their scenario records. For
// example, "block a to b, was felt" records that the fault met a packet. If it meets no packet in a replay, the step
// has lost its effect, and a pass of that replay proves nothing.
type audit struct {
	*control.Block
	scenario *scenario.Scenario
	names    spec.Roster
	faults   []abi.Fault
}

// audit returns the audit of the run that has just ended.
func (e *Executor) audit(j *compiled.Job) audit {
	return audit{e.sharedBlock(), j.Scenario, e.Roster(), e.injected()}
}

// hasRecords reports whether the scenario records the effects of a run. Such a scenario has the line "ready".
func (a audit) hasRecords() bool { return a.scenario.Ready != 0 }

// report adds the effects of each step to p. It looks for lost effects only if the run has passed, because a failure
// may cut a step short.
func (a audit) report(p *wire.Played, passed bool) {
	p.Ready = a.Status.Ready
	if a.Status.Departed { // the harness has changed times of the scenario
		p.Moved = string(a.moved().Format())
	}
	for i := range p.Acted {
		p.Achieved = append(p.Achieved, uint(a.effectsToRecord(i)))
		if passed {
			a.reportIfIdle(p, i)
		}
	}
	slices.SortFunc(p.Idle, func(a, b wire.Idle) int { return a.Step - b.Step })
}

// reportIfIdle lists a step in p.Idle if it lacks an effect that it needs, or in p.Doubtful if that is uncertain.
func (a audit) reportIfIdle(p *wire.Played, step int) {
	loss := a.loss(step)
	listed := slices.IndexFunc(p.Idle, func(idle wire.Idle) bool { return idle.Step == step })
	if listed >= 0 { // the step is idle for another reason, which stays
		p.Idle[listed].Lost = loss != ""
		return
	}
	why := cmp.Or(loss, a.missingFile(step), a.missingPacket(step))
	if why != "" {
		p.Idle = append(p.Idle, wire.Idle{Step: step, Why: why, Lost: loss != ""})
		return
	}
	if doubt := a.doubt(step); doubt != "" {
		p.Doubtful = append(p.Doubtful, wire.Idle{Step: step, Why: doubt})
	}
}

// achieved returns the effects of a step.
func (a audit) achieved(step int) scenario.Effects {
	all := a.Status.Achieved[step]
	for i, f := range a.faults {
		if int(f.Step) == step && a.Credit.Felt[i] {
			all |= scenario.WasFelt
		}
	}
	return all & a.scenario.Steps[step].Recordable()
}

// effectsToRecord returns the effects of a step that a fix of the bug should not change. It omits the success of a call
// that has overlapped a fault, because that success may itself be the bug.
func (a audit) effectsToRecord(step int) scenario.Effects {
	if a.Status.Disturbed[step] {
		return a.achieved(step) &^ scenario.Succeeded
	}
	return a.achieved(step)
}

// loss says which recorded effect a step has lost, and what to do about it, or returns "".
func (a audit) loss(step int) string {
	s := &a.scenario.Steps[step]
	message := func(e scenario.Effects, what, advice string) string {
		return fmt.Sprintf("the step has lost its effect: %s (%s, delete %q from this line)", what, advice, ", "+e.String())
	}
	lost := s.Achieved &^ a.achieved(step)
	switch {
	case lost&scenario.WasReady != 0:
		return message(scenario.WasReady, "its machine is not ready, or a server is still starting", "give it a cue that comes after the start; if that does not matter")
	case lost&scenario.FollowedWork != 0:
		return message(scenario.FollowedWork, "no operation of a client succeeds before it", "give it a later cue, or repair the clients; if that does not matter")
	case lost&scenario.WasFelt != 0:
		return message(scenario.WasFelt, "its fault meets no packet and no call of the disk", "move it, or let it last longer; if your fix avoids them")
	case lost&scenario.Succeeded != 0:
		return message(scenario.Succeeded, a.failureOfRequest(step), "correct the call; if your fix is to reject it")
	}
	return ""
}

func (a audit) failureOfRequest(step int) string {
	name := a.scenario.Steps[step].Name
	if result := &a.Status.Results[step]; result.Status == operation.Failed {
		return fmt.Sprintf("%s returns the error %q", name, result.Message())
	}
	return name + " has no result"
}

// doubt returns a warning if a step lacks an effect that the scenario does not record, but that its expected failure
// may need. Otherwise it returns "".
func (a audit) doubt(step int) string {
	if a.scenario.Expect == "" {
		return ""
	}
	s := &a.scenario.Steps[step]
	lacks := s.Recordable() &^ a.achieved(step)
	callFailed := lacks&scenario.Succeeded != 0 && a.Status.Results[step].Status == operation.Failed
	cameTooEarly := lacks&scenario.WasReady != 0 && a.Status.Acted[step] < a.Status.Ready
	switch {
	case callFailed && !s.Rejected:
		return a.failureOfRequest(step) + ` (if the failure needs its success, correct the call and add ", succeeded"; if not, add ", got an error")`
	case a.hasRecords():
		return "" // the step lacked the other effects in the recorded run too
	case cameTooEarly:
		return fmt.Sprintf(`the step comes before the cluster is ready, at %v (to count all times from then, add the line "ready 1ms")`, a.Status.Ready)
	case lacks&scenario.WasFelt != 0:
		return "the fault meets no packet and no call of the disk (move it, or let it last longer)"
	}
	return ""
}

// missingPacket says that handwritten jitter, or a step for a single packet, has delayed nothing, or returns "". In a
// scenario that ijongo has written, only the record "was felt" says that a step needs a packet.
func (a audit) missingPacket(step int) string {
	s := a.scenario
	// A scenario counts as handwritten if it has none of the header lines that ijongo adds.
	isHandwritten := len(s.Machines) == 0 && s.Ready == 0 && s.Seeds == 0 && !s.Watch
	switch {
	case !isHandwritten || a.achieved(step)&scenario.WasFelt != 0:
		return ""
	case s.Steps[step].Verb == scenario.Jitter:
		return "the step has no effect: it delays no packet (name a link that is in use, or let the step last longer)"
	case s.Steps[step].Packet > 0:
		return "the step has no effect: its packet is never sent (write a lower number, or let the step last longer)"
	}
	return ""
}

// missingFile says that a power cut is to lose a file which its machines never write, or returns "". The whole run
// counts, because a fix may well leave nothing to lose at the time of the cut.
func (a audit) missingFile(step int) string {
	name := a.scenario.Steps[step].LosingOf
	files := &a.Credit.Files
	isListFull := files[len(files)-1].Key != 0 // so the file may be written but not listed
	if name == "" || isListFull {
		return ""
	}
	var machines uint64 // a bit mask of the machines that lose power
	for _, f := range a.faults {
		if int(f.Step) == step && f.Kind == abi.PowerCut {
			machines |= f.From
		}
	}
	var written []string
	for _, f := range files {
		if f.Machines&machines == 0 {
			continue
		}
		if f.Key == abi.LoseBySeed.Seed(name) { // the key of a file is a hash of its name
			return ""
		}
		written = append(written, compiled.TextOf(f.Name[:]))
	}
	slices.Sort(written)
	hint := refusal.Hint(name, written)
	for i := range written {
		written[i] = fmt.Sprintf("%q", written[i])
	}
	return fmt.Sprintf("the step has no effect: no file that %s writes is named %q (%s%s; write one of these after \"of\")",
		a.names.List(spec.Set(machines)), name, hint, refusal.Listed("it writes", written))
}

// moved returns a copy of the scenario with the times that the run has really used, and without recorded effects. The
// times differ when the harness has moved steps to preserve their effects, as after a slower start.
func (a audit) moved() *scenario.Scenario {
	c := a.scenario.Clone()
	c.Forget()
	c.Run = 0
	c.Digest = 0
	for i := range c.Steps {
		s := &c.Steps[i]
		hasTrigger := s.When != nil && !s.When.Window()
		if hasTrigger { // the step has no time, only a delay after its trigger
			s.Delay += a.Status.Moved[i]
			continue
		}
		s.At = max(s.At+a.Status.Moved[i], 0)
		if s.When.Window() {
			s.When.Until = max(a.Script.Steps[i].Closes, s.At)
		}
	}
	endDelay := a.Status.Moved[len(c.Steps)] // the entry after the last step is for the line "until"
	if a.hasRecords() {
		startDelay := a.Status.Ready - a.scenario.Ready
		endDelay = max(endDelay, startDelay)
	}
	if endDelay > 0 {
		c.Until = a.Script.Until + endDelay
	}
	if by := a.Status.Extended; by > 0 {
		c.Timeout = a.Script.Timeout + by
	}
	return c
}
