//go:build go1.27

package environment

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/internal/nodes/goroutines"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Verdict says whether the run is over, and how it has ended.
type Verdict struct {
	outcome

	current  *current
	options  *Options
	tally    *Tally
	timeline *timeline
	trail    *Trail
	turn     *turn
}

type outcome struct {
	Passed []run.Failure // the known failures that the run has gone past, one of each key
	Facts  wire.Facts    // of the violation

	violation *run.Failure
	violated  *run.Panic // the annotation that has ended the run, or nil
	halted    bool       // a node was ended in the middle of its work
	mistake   error      // of the harness
	over      bool       // the run has a violation or a mistake, or has passed a limit
}

// reset begins a run, which is over at once if the harness has a mistake.
func (v *Verdict) reset(mistake error) { v.outcome = outcome{mistake: mistake, over: mistake != nil} }

// fail ends the run with a violation, unless that is known. The state tells failures of one check apart, and may be empty.
func (v *Verdict) fail(name, state, format string, args ...any) {
	if v.over {
		return
	}
	if detail := fmt.Sprintf(format, args...); !v.passes(failureOf(name, state, detail)) {
		v.failFatally(name, state, "%s", detail)
	}
}

// failFatally is fail for a violation after which the run cannot go on, such as a deadlock.
func (v *Verdict) failFatally(name, state, format string, args ...any) {
	if !v.over {
		v.violation = new(failureOf(name, state, fmt.Sprintf(format, args...)))
		v.tally.NoVerdict = ""
		v.over = true
	}
}

// endWithoutVerdict ends the run without a verdict on its recovery.
func (v *Verdict) endWithoutVerdict(why string) {
	if !v.over {
		v.tally.NoVerdict = why
		v.over = true
	}
}

// Refuse ends the run with a mistake of the harness.
func (v *Verdict) Refuse(mistake error) {
	if v.mistake == nil {
		v.mistake = mistake
	}
	v.over = true
}

// failureOf returns the failure of a check. A stored failure may know a leak by its check alone.
func failureOf(name, state, text string) run.Failure {
	f := run.Failure{Check: name, State: state, Text: text}
	if name == check.Stops && state != "" {
		f.Former = name
	}
	return f
}

func (v *Verdict) abandonIfDue() {
	if v.current.lastTask > 0 && v.tally.Tasks >= v.current.lastTask && v.turn.running == nil {
		v.endWithoutVerdict(MissedGoal)
	}
}

// checkRaces fails the run if the race detector has found a race. Call it whenever goroutines of nodes have run.
func (v *Verdict) checkRaces() {
	races, err := goroutines.NextRaces()
	if err != nil {
		v.Refuse(fmt.Errorf("reading the reports of the race detector: %w", err))
	}
	for _, race := range races {
		title := race.Key()
		if v.turn.running != nil { // or a check has woken the goroutine
			title = course.Name(v.turn.running.ID()) + ": " + title
		}
		v.fail(goroutines.RaceCheck, race.Key(), "%s\n%s", title, race.Brief())
	}
}

// refuseStarted ends a run whose nodes have started a goroutine or a timer, although no scheduler runs them.
func (v *Verdict) refuseStarted() {
	if c := draw.TakeStarted(); c != nil {
		v.Refuse(fmt.Errorf("%s: a node starts a goroutine or a real timer, so its runs would not replay (write c.Goroutines = true)", c.Pos))
	}
}
