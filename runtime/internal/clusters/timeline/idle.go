//go:build go1.27

package timeline

import (
	"fmt"
	"path"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/common/refusal"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/spell"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// idleTexts have MACHINES for those of the step.
var idleTexts = [...]string{
	control.NoLink:     "it has no link (write two different machines; at the far end, peers leaves out the near end)",
	control.NoMachine:  "it has no machine (a cluster of one has no peers)",
	control.NoDuration: "it lasts no time (write a longer duration)",
	control.NoAmount:   "its amount is 0 (write a larger one)",
	control.NoProcess:  "it needs a process, and none runs on MACHINES (let the step come after a start)",
	control.NoFile:     "no file on MACHINES has data",
	control.NoFault:    "there is no fault to heal",
	control.NotDown:    "nothing keeps MACHINES down",
	control.OnClients:  "it is harness, of which only the links can fail (write peer, or the name of a server)",
	control.OwnCode:    "the goroutine runs code of the harness, which is never delayed (name a statement in a goroutine that a library has started)",
	control.GoneOn:     "the goroutine has gone on, as only the harness sees a near miss of an eventually (wait for its name instead)",
}

// idleText puts a record of recordIdle into words.
func idleText(s *scenario.Step, why control.Idleness, machines, text string) string {
	if why == control.NotCalled {
		return fmt.Sprintf("%s was not called on %s: %s (see what the steps above return, in the timeline)", s.Name, machines, text)
	}
	if why != control.NoFile || s.Name == "" {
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
	return fmt.Sprintf("no file on %s matches %q (%sthe pattern is for base names, and %s)", machines, s.Name, spell.Hint(s.Name, patterns), refusal.Listed("it has", files))
}

// IdleSteps returns those of the first n steps that have had no effect in a run, or not the one
// that they name. Windows count only if the run has lasted until they closed.
func (t *transcript) IdleSteps(n int, whole bool) (all []wire.Idle) {
	earliest := time.Duration(0) // that the step above can have acted
	for i := range t.scenario.Steps[:n] {
		s := &t.scenario.Steps[i]
		idle, known := t.idle[i]
		switch {
		case known && !t.injected[i]:
		case s.When.Window() && whole && !t.injected[i]:
			idle = wire.Idle{Why: neverInjected(s)}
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
	return max(above, s.At)
}

func neverInjected(s *scenario.Step) string {
	what := "no rare operation came"
	if s.When.Kind == scenario.Aimed {
		what = "no aimed code ran"
	}
	return fmt.Sprintf("%s%s on %s from %v to %v (widen the window, or write a state: when STATE)", noEffect, what, strings.Join(s.When.On.Names, " "), s.At, s.When.Until)
}

const noEffect = "the step has no effect: "
