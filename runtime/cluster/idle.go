package cluster

import (
	"fmt"
	"path"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/runtime/spell"
)

// A step acts, or says that it did not. The harness records only the reason, which takes no
// simulated time, and the runner puts it into words.

// An idleness is why a step has had no effect.
type idleness uint32

const (
	acts idleness = iota
	noLink
	noMachine
	noDuration
	noAmount
	noProcess
	noFile
	noFault
	notDown
)

// idleTexts have MACHINES for those of the step.
var idleTexts = [...]string{
	noLink:     "it has no link (write two different machines; at the far end, peers leaves out the near end)",
	noMachine:  "it has no machine (a cluster of one has no peers)",
	noDuration: "it lasts no time (write a longer duration)",
	noAmount:   "its amount is 0 (write a larger one)",
	noProcess:  "it needs a process, and none runs on MACHINES (let the step come after a start)",
	noFile:     "no file on MACHINES has data",
	noFault:    "there is no fault to heal",
	notDown:    "nothing keeps MACHINES down",
}

// idleness returns why a step that is about to act on some machines will change nothing. Of a
// window, a corruption and a disk fault that shows only later.
func (h *harness) idleness(s *step, at time.Duration, from, to set) idleness {
	move := s.move()
	switch {
	case s.amount == 0 && move.By != "":
		return noAmount
	case s.cue >= rareWindow || s.verb == scenario.Wait:
		return acts
	case s.verb == scenario.Heal:
		return h.idleHeal(at)
	case s.other.kind != scenario.None && !linked(from, to):
		return noLink
	case from == 0:
		return noMachine
	case s.lasts == 0 && move.Kind != 0 && move.Lasts != "" && !move.Has(fault.Crashes):
		return noDuration
	}
	why := acts
	for _, m := range from.numbers() {
		if why = h.idleOn(m, s, at); why == acts {
			break
		}
	}
	return why
}

// linked reports whether a packet can go from one of some machines to another one.
func linked(from, to set) bool { return from != 0 && to != 0 && (from != to || from&(from-1) != 0) }

func (h *harness) idleHeal(at time.Duration) idleness {
	for i := range h.faults {
		if f := &h.faults[i]; f.until > at && healable(f) {
			return acts
		}
	}
	return noFault
}

// idleOn is idleness for one machine. Pauses, skews and connections end with the process, and a
// crash of a machine that is down can only keep it down longer.
func (h *harness) idleOn(m int, s *step, at time.Duration) idleness {
	l := &h.lives[m]
	back := later(l.back, h.held(m, at))
	switch move := s.move(); {
	case s.verb == scenario.Start || s.verb == scenario.Join:
		if back <= at {
			return notDown
		}
	case l.up || !move.Has(fault.OnProcess):
	case move.Has(fault.Crashes):
		if back >= s.end(at) {
			return noProcess
		}
	case back > at:
		return noProcess
	}
	return acts
}

// noteIdleDisk records the faults of a machine's disk that came and went while it was down. It is
// called when the machine starts again.
func (h *harness) noteIdleDisk(m int) {
	at := now()
	h.noteIdle(noProcess, func(f *injection) bool {
		return f.Has(fault.OnDisk) && f.from == only(m) && h.lives[m].ended <= f.at && f.until <= at
	})
}

// noteHealedAtOnce records the faults that a heal ends before a packet could have met them.
func (h *harness) noteHealedAtOnce(at time.Duration) {
	h.noteIdle(noDuration, func(f *injection) bool {
		return healable(f) && !f.window && f.until > at && at-f.at < abi.MinLatency
	})
}

// noteIdle records the steps of some faults, each once.
func (h *harness) noteIdle(why idleness, which func(*injection) bool) {
	last := int64(-1) // the harness's own faults have no step
	for i := range h.faults {
		if f, number := &h.faults[i], h.shared.Faults[i].Step; number > last && which(f) {
			last = number
			recordIdle(&h.script.steps[number], why, h.names.list(f.from), "")
		}
	}
}

// recordIdle says that a step has had no effect on some machines. The text depends on the reason.
func recordIdle(s *step, why idleness, machines, text string) {
	record(abi.Record{Kind: abi.RecordIdle, Step: int32(s.number), Count: uint32(why)}, machines, text)
}

// idleText puts a record of recordIdle into words.
func idleText(s *scenario.Step, why idleness, machines, text string) string {
	if why != noFile || s.Name == "" {
		return strings.Replace(idleTexts[why], "MACHINES", machines, 1)
	}
	if text == "" {
		return fmt.Sprintf("no file on %s that matches %q has data", machines, s.Name)
	}
	files := strings.Split(text, "/")
	patterns := make([]string, len(files))
	for i, name := range files {
		if patterns[i] = name; strings.HasPrefix(s.Name, "*.") {
			patterns[i] = "*" + path.Ext(name)
		}
	}
	return fmt.Sprintf("no file on %s matches %q (%sthe pattern is for base names, and %s)", machines, s.Name, spell.Hint(s.Name, patterns), listed("it has", files))
}

// idleSteps returns those of the first n steps that have had no effect in a run, or not the one
// that they name. Windows count only if the run has lasted until they closed.
func (t *transcript) idleSteps(n int, whole bool) (all []wire.Idle) {
	earliest := time.Duration(0) // that the step above can have acted
	for i := range t.scenario.Steps[:n] {
		s := &t.scenario.Steps[i]
		idle, known := t.idle[i]
		switch {
		case known && !t.struck[i]:
		case s.When.Window() && whole && !t.struck[i]:
			idle = wire.Idle{Why: unstruck(s)}
		case s.When == nil && !s.Relative && s.At < earliest && s.Verb != scenario.Wait:
			idle = wire.Idle{Why: fmt.Sprintf("%v lies before the step above, which acts at %v or later (steps happen in order: move it up, or write a later time)", s.At, earliest)}
		default:
			idle = wire.Idle{}
		}
		if idle.Step = i; idle.Why != "" {
			all = append(all, idle)
		}
		earliest = earliestOf(s, earliest)
	}
	return all
}

// earliestOf returns the first instant at which a step can act, given that of the step above.
func earliestOf(s *scenario.Step, above time.Duration) time.Duration {
	switch {
	case s.Relative:
		return above + s.At
	case s.When != nil && !s.When.Window():
		return above + s.Delay
	}
	return later(above, s.At)
}

func unstruck(s *scenario.Step) string {
	what := "no rare operation came"
	if s.When.Kind == scenario.Aimed {
		what = "no aimed code ran"
	}
	return fmt.Sprintf("%s%s on %s from %v to %v (widen the window, or write a state: when STATE)", noEffect, what, strings.Join(s.When.On.Names, " "), s.At, s.When.Until)
}

const noEffect = "the step has no effect: "
