//go:build go1.27

package executor

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/internal/common/view"
	"github.com/ijongo/ijongo/runtime/internal/common/waits"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A crash ends a deadlock together with its process, and the run then passes. At the time of the crash, a goroutine
// that is stuck looks like one that waits for a slow peer. So the simulator only lists the waits that a crash
// interrupts. A recheck repeats the run without that crash, and the usual checks decide after the faults.

// leastSuspectWait is longer than the usual wait for a disk or a peer.
const leastSuspectWait = 20 * time.Millisecond

// A suspectCrash is a crash that may have erased a failure.
type suspectCrash struct {
	at       time.Duration
	step     int // the step that has caused the crash, or -1 if the harness has
	nextStep int // the first step that has acted after it
	waits    []abi.InterruptedWait
}

func (c suspectCrash) isByStep() bool { return c.step >= 0 }

// suspectCrashes returns the suspect crashes of a run that has passed, the crash with the longest wait first.
func suspectCrashes(head *abi.Head) (crashes []suspectCrash) {
	block := control.BlockOf(head)
	interrupted := block.Credit.Interrupted
	slices.SortStableFunc(interrupted[:], func(a, b abi.InterruptedWait) int { return cmp.Compare(b.Lasted, a.Lasted) })
	for _, w := range interrupted {
		least := waits.Stuck
		if holdsUpWork(w) {
			least = leastSuspectWait
		}
		if time.Duration(w.Lasted) < least {
			continue
		}
		f := &head.Plan.Faults[w.Fault]
		at := time.Duration(f.At)
		strikesInWindow := f.Kind == abi.RareKill || f.Kind == abi.RarePower
		if strikesInWindow { // f.At is only the start of the period in which the fault could strike
			at = time.Duration(w.At)
		}
		i := slices.IndexFunc(crashes, func(c suspectCrash) bool { return c.at == at })
		if i < 0 {
			i = len(crashes)
			step := int(f.Step)
			stepsBefore, _ := slices.BinarySearch(block.Status.Times(), at)
			crashes = append(crashes, suspectCrash{at: at, step: step, nextStep: max(stepsBefore, step+1)})
		}
		crashes[i].waits = append(crashes[i].waits, w)
	}
	return crashes
}

// holdsUpWork reports whether a wait is for a lock, or delays an answer. Most other waits belong to idle streams.
func holdsUpWork(w abi.InterruptedWait) bool { return w.AtLock || w.Abandoned || w.Owes }

// withhold removes the crash and all later crashes from a script. The other steps stay, since a later call may
// be meant to end the wait.
func (c *suspectCrash) withhold(s *compiled.Script) {
	s.Withheld = c.at
	for i := range s.Steps[:s.Length] {
		step := &s.Steps[i]
		isEarlier := i != c.step && i < c.nextStep
		if isEarlier || !step.Action().Has(fault.Crashes) {
			continue
		}
		step.Verb = scenario.Wait
		step.Lasts = scenario.Open
		step.Outage = false
		hasWindow := step.Cue >= compiled.RareWindow
		if hasWindow { // a plain wait cannot have a window
			step.Cue = compiled.Timed
		}
	}
}

// before returns the part of a drawn scenario that comes before the crash. A wait takes the place of the crash.
func (c *suspectCrash) before(drawn *scenario.Scenario) *scenario.Scenario {
	s := drawn.Clone()
	s.Steps = s.Steps[:c.nextStep]
	step := &s.Steps[c.step]
	step.Action = scenario.Action{Verb: scenario.Wait, For: scenario.Open}
	step.Outage = false
	if step.When.Window() {
		step.When = nil
		step.Delay = 0
		s.Until = c.at
	}
	if s.Views != nil {
		s.Views = []string{view.None}
	}
	return s
}

// dueRechecks returns the crashes to recheck, if the run that has just ended has passed. A replay rechecks all of
// them, so that its verdict does not depend on earlier runs.
func (e *Executor) dueRechecks(o *run.Outcome) []suspectCrash {
	r := e.request
	passed := o.Failure == nil && o.Withdrawn == nil && o.LeftOut == "" && o.Overrun == nil
	isCut := r.Shortcut != nil && r.Shortcut.Cut // the run has ended before the recovery and its checks
	if !passed || isCut {
		return nil
	}
	crashes := suspectCrashes(e.head)
	isReplay := !r.Drawn && r.Shortcut == nil && r.Experiment == nil
	if isReplay {
		return crashes
	}
	if r.Drawn && e.searcher.inSequel {
		// This run is itself a recheck, but a restart in a final check may have interrupted the same waits again.
		return slices.DeleteFunc(crashes, suspectCrash.isByStep)
	}
	fullCost := costOf(e.head, false)
	paid := fullCost
	if e.wasDrawnStepwise(o) {
		paid -= e.searcher.cluster.saved // by starting at a snapshot
	}
	if c := e.rechecks.choose(crashes, paid, fullCost); c != nil {
		return []suspectCrash{*c}
	}
	return nil
}

// wasDrawnStepwise reports whether the search has chosen the steps during the run. A run that plays a finished scenario
// sets o.Played.
func (e *Executor) wasDrawnStepwise(o *run.Outcome) bool { return e.request.Drawn && o.Played == nil }

// recheck replaces the outcome of the run that has just ended, if a crash has erased a deadlock or a stuck request.
// If the search has drawn that crash, it instead plays the steps before the crash as its next run, with all checks.
func (e *Executor) recheck(o run.Outcome) (run.Outcome, error) {
	input := e.request.Input
	if e.request.Drawn {
		input = o.Input
	}
	for _, crash := range e.dueRechecks(&o) {
		j, mistake := compiled.Prepare(e.Variants, input)
		if mistake != nil {
			return o, mistake
		}
		if e.wasDrawnStepwise(&o) && crash.isByStep() {
			e.searcher.sequel = &sequel{input: crash.before(j.Scenario).Format(), arm: o.Cost.Kind}
			continue
		}
		if !slices.ContainsFunc(crash.waits, holdsUpWork) {
			continue
		}
		failure, err := e.hangBefore(&crash, j)
		if err != nil {
			return o, err
		}
		if failure == nil {
			crash.restoreNotes(&o, e.workloads)
			continue
		}
		if e.request.Drawn {
			o.Failure = failure
			return o, nil
		}
		e.rechecks.refund(&crash)
		// Play the failing run once more, to get the timeline and whatever else the request asks for.
		return e.serve(e.request, &crash)
	}
	return o, nil
}

// hangBefore plays a job without a crash, and returns its failure if that is a deadlock or a stuck request. Any
// other check may fail only because it relies on the crash.
func (e *Executor) hangBefore(crash *suspectCrash, j *compiled.Job) (*run.Failure, error) {
	crash.withhold(j.Script)
	j.Experiment = e.request.Experiment
	f, _, err := e.once(j)
	isHang := f != nil && (f.Check == spec.DeadlockCheck || f.Check == spec.RequestCheck)
	if !isHang {
		return nil, err
	}
	return f, err
}

// restoreNotes adds to an outcome the notes about requests that still wait in the run without the crash.
func (c *suspectCrash) restoreNotes(o *run.Outcome, rechecked *wire.Workloads) {
	if rechecked == nil {
		return
	}
	for _, note := range rechecked.Notes {
		isNoted := o.Workloads != nil && slices.ContainsFunc(o.Workloads.Notes, func(n wire.Note) bool { return n.Key == note.Key })
		if isNoted || !strings.HasPrefix(note.Key, player.RequestNote) {
			continue
		}
		note.Text = fmt.Sprintf("without the crash at %v, %s", c.at.Round(time.Millisecond), note.Text)
		o.Workloads = o.Workloads.Plus(&wire.Workloads{Notes: []wire.Note{note}})
		if o.Played != nil {
			o.Played.Workloads = o.Workloads
		}
	}
}

// A sequel is a recheck that the search makes as its next run.
type sequel struct {
	input []byte
	arm   string // of the run that it repeats
}

func (s *searcher) playSequel() (run.Outcome, error) {
	next := s.sequel
	s.sequel = nil
	s.cluster.request.Alive(next.input)
	o, err := s.cluster.playInput(next.input)
	o.Input = next.input
	o.Cost.Kind = next.arm
	return o, err
}
