//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Chronicler writes the [wire.Chronicle] of each run of a world. The methods that the world calls do nothing if it is
// nil, which it is unless the program has goals.
type Chronicler struct {
	w         *World
	chronicle wire.Chronicle
	order     int64
	steps     []wire.Moment // when each has begun
	inForce   []lastingFault
	stoppedAt int64 // the order at which the nodes have begun to stop, or 0
	touches   []probe.Touch
}

// A lastingFault is a step whose fault has not ended.
type lastingFault struct {
	course.Step
	index int // in Chronicle.Faults
}

// The kinds of fault are numbered by their verbs, but for these two.
const (
	lieKind      = int(nemesis.Change)
	powerCutKind = int(nemesis.Verbs)
)

// KeepChronicles makes the world keep one for each further run.
func (w *World) KeepChronicles() *Chronicler {
	w.Tally.chronicler = &Chronicler{w: w}
	w.checks.Evidence.OnLook = w.Tally.chronicler.noteCheck
	return w.Tally.chronicler
}

func (c *Chronicler) reset() {
	if c == nil {
		return
	}
	old := &c.chronicle
	*old = wire.Chronicle{Kinds: old.Kinds[:0], Faults: old.Faults[:0], Checks: old.Checks[:0], Bins: old.Bins[:0], Visits: old.Visits[:0]}
	c.order, c.steps, c.inForce, c.stoppedAt = 0, c.steps[:0], c.inForce[:0], 0
}

func (c *Chronicler) now() wire.Moment {
	w := c.w
	c.order++
	step := w.Tally.currentStep()
	if w.Triggers.stepsOver || w.recovery.begun {
		step++
	}
	return wire.Moment{Order: c.order, Time: w.clocks.Now(), Step: step, Known: len(w.Verdict.Passed), Way: hashing.Fold(w.current.seed, w.Tally.Hash)}
}

// NoteBin takes the first hit of a bin in the run.
func (c *Chronicler) NoteBin(bin uint32) {
	defer probe.Hide()()
	c.chronicle.Bins = append(c.chronicle.Bins, wire.FirstHit{Bin: bin, At: c.now()})
}

// beginStep is called before each step.
func (c *Chronicler) beginStep() {
	if c != nil {
		c.steps = append(c.steps, c.now())
	}
}

// noteFault is called after the step of a fault, whether or not that has had an effect so far.
func (c *Chronicler) noteFault(s *course.Step) {
	if c == nil {
		return
	}
	f := wire.PastFault{Kind: int(s.Verb), Began: c.now()}
	f.Until, f.LastStep = f.Began.Time, f.Began.Step
	switch {
	case s.Verb.IsLie():
		f.Kind = lieKind
	case s.Verb == nemesis.Kill && s.Crash.Loses != course.LosesNothing:
		f.Kind = powerCutKind
	case s.Verb == nemesis.Delay:
		f.Until += s.By
	}
	c.inForce = append(c.inForce, lastingFault{*s, len(c.chronicle.Faults)})
	c.chronicle.Faults = append(c.chronicle.Faults, f)
}

// pass is called when time has passed on the network's clock, and before the faults end that are then due.
func (c *Chronicler) pass(d time.Duration) {
	if c == nil || d == 0 || len(c.inForce) == 0 {
		return
	}
	c.inForce = slices.DeleteFunc(c.inForce, func(l lastingFault) bool {
		f := &c.chronicle.Faults[l.index]
		if !c.w.faults.isInForce(&l.Step, f.Began.Step) {
			return true
		}
		f.Until, f.LastStep, f.IsAtEnd = c.w.clocks.Now(), c.w.Tally.currentStep(), c.w.IsCrowded()
		return false
	})
}

// noteCheck is called when a check looks at the nodes. Those that are stopping are out of its sight.
func (c *Chronicler) noteCheck(name string, role wire.CheckRole) {
	if c == nil || c.stoppedAt != 0 && role == wire.Ongoing {
		return
	}
	if name == check.Mild && c.w.Tally.Waived != "" { // the nodes may give up then
		return
	}
	c.order++
	past := c.check(name)
	past.Made, past.Role = c.order, max(past.Role, role)
}

// check returns the entry of a check, which it adds if need be.
func (c *Chronicler) check(name string) *wire.PastCheck {
	all := &c.chronicle.Checks
	for i := range *all {
		if (*all)[i].Name == name {
			return &(*all)[i]
		}
	}
	*all = append(*all, wire.PastCheck{Name: name})
	return &(*all)[len(*all)-1]
}

// noteFinal is noteCheck for some of the checks of a recovery, as far as the harness declares them and has not waived
// them.
func (c *Chronicler) noteFinal(isMade func(name string) bool) {
	if c == nil || c.w.recovery.someAway() {
		return
	}
	var buffer [16]string
	for _, name := range c.finalChecks(buffer[:0]) {
		isWaived := c.w.Tally.Waived != "" && name != check.Returns && name != check.Stops
		if isMade(name) && !isWaived {
			c.noteCheck(name, wire.Final)
		}
	}
}

func (c *Chronicler) finalChecks(names []string) []string {
	if c.w.checks.History.HasStreams() {
		names = append(names, checkStreamEnd)
	}
	return c.w.current.spec.Checks.AppendRecoveryNames(names)
}

// checkStreamEnd names the part of checkStream that the recovery makes. The other part compares the bytes as they arrive.
const checkStreamEnd = check.Stream + ", to its end"

// noteWork is called when the recovery begins to wait for new work.
func (c *Chronicler) noteWork() {
	if c == nil {
		return
	}
	demands := c.w.recovery.demands
	c.noteFinal(func(name string) bool {
		return name == check.Progress && demands.Progress || name == check.Answers && len(demands.Answered) > 0 || name == check.Durable
	})
}

// noteFinalState is called before each evaluation of the checks on the final state.
func (c *Chronicler) noteFinalState() {
	c.noteFinal(func(name string) bool {
		return !slices.Contains([]string{check.Progress, check.Answers, check.Durable, check.GoesQuiet, check.Stops}, name)
	})
}

// noteOnly is noteFinal for one check.
func (c *Chronicler) noteOnly(only string) {
	c.noteFinal(func(name string) bool { return name == only })
}

// noteStopping is called before the first node stops.
func (c *Chronicler) noteStopping() {
	if c != nil {
		c.stoppedAt = c.now().Order
	}
}

// Chronicle returns that of the latest run, or nil if that has not begun. It is valid until the next run.
func (c *Chronicler) Chronicle() *wire.Chronicle {
	if c == nil || c.w.current.spec == nil || len(c.w.Processes.machines) != c.w.current.spec.Nodes {
		return nil
	}
	w, all := c.w, &c.chronicle
	all.Kinds = c.appendKinds(all.Kinds[:0])
	for i := range all.Faults {
		_, all.Faults[i].Idle = slices.BinarySearch(w.Tally.Idle, all.Faults[i].Began.Step)
	}
	c.closeChecks()
	c.dateVisits()
	all.Cost = uint64(w.Tally.Tasks) + 1
	all.Waived = w.Tally.Waived != "" && w.Verdict.violation == nil && w.Unjudged() == ""
	return all
}

// closeChecks lists the final checks that were not made, and says from when on each check has been blind.
func (c *Chronicler) closeChecks() {
	var buffer [16]string
	for _, name := range c.finalChecks(buffer[:0]) {
		check := c.check(name)
		if check.Role = wire.Final; !c.w.HadSubject(name) {
			check.Made = 0
		}
	}
	for i := range c.chronicle.Checks {
		switch check := &c.chronicle.Checks[i]; check.Role {
		case wire.Final:
			check.Closed = check.Made
		case wire.Ongoing:
			check.Closed = c.stoppedAt
		}
	}
}

// dateVisits adds the annotations of goals that have no bins. Only their step is known, so one of the recovery counts as
// the last thing of the run.
func (c *Chronicler) dateVisits() {
	annotations, end := probe.Annotations(), c.now()
	for _, m := range [...]probe.Map{probe.Values, probe.Slots} {
		c.touches = probe.Run{}.Touched(m, c.touches[:0])
		for _, t := range c.touches {
			if int(t.ID) >= len(annotations) || annotations[t.ID].Goal == "" {
				continue
			}
			at := end
			if int(t.Event) < len(c.steps) {
				at = c.steps[t.Event]
			}
			c.chronicle.Visits = append(c.chronicle.Visits, wire.FirstVisit{ID: t.ID, At: at})
		}
	}
}

// appendKinds appends the kinds of fault by their numbers. A search need not try the variants of a kind, such as a cut of
// one direction.
func (c *Chronicler) appendKinds(kinds []wire.FaultKind) []wire.FaultKind {
	w := c.w
	for verb := range nemesis.Verbs {
		needs := course.Step{Verb: verb}.Needs(w.current.spec.Nodes)
		if needs == 0 { // it is no fault
			kinds = append(kinds, wire.FaultKind{})
			continue
		}
		k, isAllowed := wire.FaultKind{Name: verb.Word()}, w.current.allows(needs) && w.Suits(verb)
		k.Needed = isAllowed && verb.Is(nemesis.Tried) && (w.current.spec.Nodes > 1 || !verb.Is(nemesis.NeedsPeer))
		k.IsAbsence = verb.Is(nemesis.Absence)
		if k.Needed && k.IsAbsence {
			k.Limit = w.current.spec.LongestFault
		}
		kinds = append(kinds, k)
	}
	kinds[lieKind] = wire.FaultKind{Name: wire.Lie, Needed: w.current.spec.Faulty != 0 && w.current.allows(nemesis.AllLies)}
	return append(kinds, wire.FaultKind{Name: scenario.PowerCut.String(), Needed: w.current.allows(nemesis.Crashes), IsAbsence: true})
}
