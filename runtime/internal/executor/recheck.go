//go:build go1.26

package executor

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/control"
	"github.com/ijongo/ijongo/runtime/internal/defaults"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/internal/harness"
	"github.com/ijongo/ijongo/runtime/internal/run"
	"github.com/ijongo/ijongo/runtime/internal/script"
	"github.com/ijongo/ijongo/runtime/internal/spec"
	"github.com/ijongo/ijongo/runtime/internal/view"
	"github.com/ijongo/ijongo/runtime/internal/waits"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A crash ends a deadlock together with its process, and the run then passes. At the time of the crash, a goroutine
// that is stuck looks like one that waits for a slow peer. So the simulator only lists the waits that a crash
// interrupts. A recheck repeats the run without that crash, and the usual checks decide after the faults.

// leastSuspectWait is longer than the usual wait for a disk or a peer.
const leastSuspectWait = 20 * time.Millisecond

// A suspectCrash is a crash that may have erased a failure.
type suspectCrash struct {
	at    time.Duration
	step  int // the step that has caused the crash, or -1 if the harness has
	next  int // the first step that has acted after it
	waits []abi.InterruptedWait
}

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
		if f.Kind == abi.RareKill || f.Kind == abi.RarePower { // f.At is when its window has opened
			at = time.Duration(w.At)
		}
		i := slices.IndexFunc(crashes, func(c suspectCrash) bool { return c.at == at })
		if i < 0 {
			i = len(crashes)
			next, _ := slices.BinarySearch(block.Status.Times(), at)
			crashes = append(crashes, suspectCrash{at: at, step: int(f.Step), next: max(next, int(f.Step)+1)})
		}
		crashes[i].waits = append(crashes[i].waits, w)
	}
	return crashes
}

// holdsUpWork reports whether a wait is for a lock, or delays an answer. Most other waits belong to idle streams.
func holdsUpWork(w abi.InterruptedWait) bool { return w.AtLock || w.Abandoned || w.Owes }

// withhold removes the crash and all later crashes from a script. The other steps stay, since a later call may
// be meant to end the wait.
func (c *suspectCrash) withhold(s *script.Script) {
	s.Withheld = c.at
	for i := range s.Steps[:s.Length] {
		step := &s.Steps[i]
		isEarlier := i != c.step && i < c.next
		if isEarlier || !step.Move().Has(fault.Crashes) {
			continue
		}
		step.Verb = scenario.Wait
		step.Lasts = scenario.Open
		step.Outage = false
		if step.Cue >= script.RareWindow { // a plain wait cannot have a window
			step.Cue = script.Timed
		}
	}
}

// before returns the part of a drawn scenario that comes before the crash.
func (c *suspectCrash) before(drawn *scenario.Scenario) *scenario.Scenario {
	s := drawn.Clone()
	s.Steps = s.Steps[:c.next]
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

// A recheckBudget limits the rechecks of a search or a shrinker. A correct server has the same few sorts of wait at
// most of its crashes, where two waits are of one sort if their stacks are equal.
type recheckBudget struct {
	met, rechecked map[uint64]int // how often each sort of wait was interrupted, and rechecked
	earned, spent  float64        // what rechecks may cost, and have cost, in scheduling steps
}

// recheckShare is the part of the cost of all runs that rechecks may have, beyond the first of each sort of wait.
const recheckShare = 0.05

// choose returns the crash of a run that is to be rechecked, or nil. A sort of wait is due when runs have met it 1, 4,
// 16, ... times. The argument whole is the cost of the run from its start, which a recheck costs too. The argument paid
// is less if the run has begun at a snapshot.
func (b *recheckBudget) choose(crashes []suspectCrash, paid, whole float64) (chosen *suspectCrash) {
	if b.met == nil {
		b.met = map[uint64]int{}
		b.rechecked = map[uint64]int{}
	}
	b.earned += recheckShare * paid
	for i := range crashes {
		for _, w := range crashes[i].waits {
			b.met[w.Sort]++
			isNew := b.rechecked[w.Sort] == 0 && (w.AtLock || w.Abandoned)
			isDue := b.met[w.Sort] >= 1<<(2*b.rechecked[w.Sort]) && b.spent <= b.earned
			if chosen == nil && (isNew || isDue) {
				chosen = &crashes[i]
			}
		}
	}
	if chosen == nil {
		return nil
	}
	b.spent += whole
	for _, w := range chosen.waits {
		b.rechecked[w.Sort]++
	}
	return chosen
}

// refund takes back a recheck that has found a failure, so that the next candidate of a shrinker gets one too.
func (b *recheckBudget) refund(c *suspectCrash) {
	b.spent = 0
	for _, w := range c.waits {
		delete(b.rechecked, w.Sort)
	}
}

// dueRechecks returns the crashes to recheck, if the run that has just ended has passed. A replay rechecks all of
// them, so that its verdict does not depend on earlier runs.
func (e *Executor) dueRechecks(o *run.Outcome) []suspectCrash {
	r := e.request
	passed := o.Failure == nil && o.Withdrawn == nil && o.LeftOut == "" && o.Overrun == nil
	isCut := r.Shortcut != nil && r.Shortcut.Cut
	if !passed || isCut || !defaults.ChecksBeforeCrashes.On() {
		return nil
	}
	crashes := suspectCrashes(e.head)
	isReplay := !r.Drawn && r.Shortcut == nil && r.Experiment == nil
	if isReplay {
		return crashes
	}
	if r.Drawn && e.searcher.inSequel {
		// This run is itself a recheck, but a restart in a final check may have interrupted the same waits again.
		return slices.DeleteFunc(crashes, func(c suspectCrash) bool { return c.step >= 0 })
	}
	whole := costOf(e.head, false)
	paid := whole
	if r.Drawn && o.Played == nil {
		paid -= e.searcher.cluster.saved
	}
	if c := e.rechecks.choose(crashes, paid, whole); c != nil {
		return []suspectCrash{*c}
	}
	return nil
}

// recheck replaces the outcome of the run that has just ended, if a crash has erased a deadlock or a stuck request.
// If the search has drawn that crash, it instead plays the steps before the crash as its next run, with all checks.
func (e *Executor) recheck(o run.Outcome) (run.Outcome, error) {
	input := e.request.Input
	if e.request.Drawn {
		input = o.Input
	}
	for _, crash := range e.dueRechecks(&o) {
		j, mistake := script.Prepare(e.Variants, input)
		if mistake != nil {
			return o, mistake
		}
		isDrawnCrash := e.request.Drawn && o.Played == nil && crash.step >= 0
		if isDrawnCrash {
			e.searcher.sequel = &sequel{input: crash.before(j.Scenario).Format(), mutator: o.Cost.Kind}
			continue
		}
		if !slices.ContainsFunc(crash.waits, holdsUpWork) {
			continue
		}
		failure, err := e.hangBefore(&crash, j)
		switch {
		case err != nil:
			return o, err
		case failure == nil:
			crash.restoreNotes(&o, e.workloads)
			continue
		case e.request.Drawn:
			o.Failure = failure
			return o, nil
		}
		e.rechecks.refund(&crash)
		return e.serve(e.request, &crash) // for the timeline, and whatever else the request asks for
	}
	return o, nil
}

// hangBefore plays a job without a crash, and returns its failure if that is a deadlock or a stuck request. Any
// other check may fail only because it relies on the crash.
func (e *Executor) hangBefore(crash *suspectCrash, j *script.Job) (*run.Failure, error) {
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
		if isNoted || !strings.HasPrefix(note.Key, harness.RequestNote) {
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
	input   []byte
	mutator string // of the run that it repeats
}

func (s *searcher) playSequel() (run.Outcome, error) {
	next := s.sequel
	s.sequel = nil
	s.cluster.request.Alive(next.input)
	o, err := s.cluster.playInput(next.input)
	o.Input = next.input
	o.Cost.Kind = next.mutator
	return o, err
}
