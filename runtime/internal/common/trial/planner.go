//go:build go1.27

package trial

import (
	"math"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/funnel"
	"github.com/ijongo/ijongo/runtime/tool/mutate"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/verdict"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Order says how a trial differs from its base. The trial repeats the base up to a moment, has the long fault and
// then the brief ones, and goes on with the remaining steps of the base.
type Order struct {
	At wire.Moment // only its Time and Step count; it may lie beyond the steps

	// The long fault is a new one of the kind Long, or else the fault Prolonged of the base, which is about to end.
	Long      string
	Prolonged *wire.PastFault
	Lasts     time.Duration // in all; 0 if there is no long fault

	Brief []string // kinds of fault

	IsAfterStages bool // so the trial may let the system calm down first, and needs no further steps of the base

	// Direct is "", or the name of a suspicion. The trial then does without the base. It plays only the stages, and
	// its long fault is the first that they name.
	Direct string
}

// A Base is a run that an engine has kept. Calling it makes the engine's next drawn run a trial. It reports whether the
// engine can make that, which is always so unless the order is direct and the stages name no fault.
type Base func(Order) bool

const (
	share = 0.1 // of the cost of a search, for the trials that are not free

	// A question gets so many trials whatever they cost: while faults are missing, to prolong a fault, and direct ones.
	freeTrials, freeProlongations, freeDirect = 12, 3, 6

	trialsOfBase = 8 // bounds those of one base, which may be unfit for some fault
)

// A Planner plans the trials of one worker.
type Planner struct {
	rng     *mutate.RNG
	efforts map[*funnel.Question]*effort
	base    *base // or nil

	isTrial             bool    // the run in hand
	trialCost, restCost float64 // of all runs
}

// An effort counts the trials of a question.
type effort struct {
	trials                int             // of the runs that have reached it
	stages, prolongations int             // the most stages of a base so far, and the prolongations of such bases
	wasBetween            map[string]bool // the kinds of long fault that have come between the stages
	direct, samples       int             // the direct trials, and the bases that have been samples
	isIndirect            bool            // it has no direct trials
}

// A base is what the planner knows of one.
type base struct {
	funnel.Passage
	*effort
	start Base

	long     []wire.FaultKind // the kinds that have a limit
	lasting  *wire.PastFault  // the fault to prolong, or nil
	made     int              // trials
	isSample bool             // it gets one trial, although nothing is missing
}

// NewPlanner returns a planner that draws from rng.
func NewPlanner(rng *mutate.RNG) *Planner {
	return &Planner{rng: rng, efforts: map[*funnel.Question]*effort{}}
}

// Ran takes a run that has ended. Keep makes a base of it, and is nil if the engine cannot.
func (p *Planner) Ran(c *wire.Chronicle, passages []funnel.Passage, keep func() Base) {
	wasTrial := p.isTrial
	p.isTrial = false
	switch {
	case c == nil:
		return
	case wasTrial:
		p.trialCost += float64(c.Cost)
		return
	}
	p.restCost += float64(c.Cost)
	if keep == nil || p.base != nil || len(passages) == 0 {
		return
	}
	for i, first := 0, p.rng.Intn(len(passages)); i < len(passages) && p.base == nil; i++ {
		if passage := passages[(first+i)%len(passages)]; passage.Asked && (passage.Passes || passage.IsPartial) {
			p.base = p.consider(c, passage)
		}
	}
	if p.base != nil {
		p.base.start, p.base.Stages = keep(), slices.Clone(p.base.Stages)
	}
}

// consider returns a base for a passage, or nil if its question gets no trial now.
func (p *Planner) consider(c *wire.Chronicle, passage funnel.Passage) *base {
	e := p.efforts[passage.Question]
	if e == nil {
		e = &effort{wasBetween: map[string]bool{}, isIndirect: passage.Suspicion == nil}
		p.efforts[passage.Question] = e
	}
	if len(passage.Stages) > e.stages {
		e.stages, e.prolongations = len(passage.Stages), 0
	}
	isAffordable := p.trialCost <= share*p.restCost
	if !isAffordable && e.trials >= freeTrials {
		return nil
	}
	b := &base{Passage: passage, effort: e, long: ordered.Filter(c.Kinds, func(k wire.FaultKind) bool { return k.Limit > 0 })}
	if len(b.long) > 0 && (isAffordable || e.prolongations < freeProlongations) {
		b.lasting = p.faultAtStages(c, passage)
	}
	switch {
	case len(b.missing()) > 0, b.isOwedDirect(), b.lasting != nil && e.prolongations < freeProlongations:
		return b
	case isAffordable && len(b.long) > 0:
		b.isSample = true
		e.samples++
		return b
	}
	return nil
}

// missing returns the faults that a trial can supply. Only the search itself knows which lies suit the messages.
func (b *base) missing() []verdict.FaultBound {
	return slices.DeleteFunc(b.Missing(), func(f verdict.FaultBound) bool { return f.Kind == wire.Lie })
}

// faultAtStages returns a copy of the fault that has been in force at most stages, or nil if none has at any. A fault
// that is a stage itself begins or ends there.
func (p *Planner) faultAtStages(c *wire.Chronicle, passage funnel.Passage) (chosen *wire.PastFault) {
	const slack = time.Millisecond // a cluster reports the stage a little later
	best := 0.0
	for _, f := range c.Faults {
		if f.Idle || !c.Kinds[f.Kind].IsAbsence {
			continue
		}
		score := p.rng.Float64() / 2
		for _, stage := range passage.Stages {
			switch {
			case (stage.Time - f.Began.Time).Abs() <= slack, (stage.Time - f.Until).Abs() <= slack:
				score += 2
			case f.Began.Time < stage.Time && stage.Time < f.Until:
				score++
			}
		}
		if score >= 1 && score > best && f.Until > f.Began.Time {
			best, chosen = score, &f
		}
	}
	return chosen
}

// HasWork reports whether the next drawn run may be a trial.
func (p *Planner) HasWork() bool { return p.base != nil }

// Prepare is called before each drawn run, and makes that a trial if one is due.
func (p *Planner) Prepare() {
	b := p.base
	if b == nil {
		return
	}
	if b.isOwedDirect() && p.startDirect(b) {
		return
	}
	if b.prefersDirect() && p.startDirect(b) {
		b.made++
		return
	}
	order, ok := p.order(b)
	if !ok {
		p.base = nil
		return
	}
	b.made++
	if !b.IsPartial {
		b.trials++
	}
	p.isTrial = true
	b.start(order)
}

// isOwedDirect reports whether the question has yet to get one of its free direct trials.
func (b *base) isOwedDirect() bool { return !b.isIndirect && len(b.long) > 0 && b.direct < freeDirect }

// prefersDirect reports whether the one trial of a sample is to be direct, as every other one is.
func (b *base) prefersDirect() bool {
	return !b.isIndirect && b.isSample && b.made == 0 && b.samples%2 == 0
}

// startDirect orders a direct trial, and reports whether the engine makes it.
func (p *Planner) startDirect(b *base) bool {
	lasts := b.long[0].Limit
	if b.direct%2 == 1 { // a longer fault may also repair the damage
		lasts = (lasts / 2).Truncate(time.Millisecond)
	}
	b.direct++
	p.isTrial = b.start(Order{Direct: b.Suspicion.Name, Lasts: lasts})
	b.isIndirect = !p.isTrial
	return p.isTrial
}

// order returns the next trial of a base, and reports whether there is one.
func (p *Planner) order(b *base) (Order, bool) {
	switch {
	case b.isSample && b.made == 0:
		return p.sample(b), true
	case b.isSample:
		return Order{}, false
	case b.lasting != nil && b.made == 0 && b.prolongations < freeProlongations:
		b.prolongations++
		if b.IsPartial && b.prolongations%2 == 0 { // the next stage may need a long fault, but not the longest
			return b.prolong((b.long[0].Limit / 2).Truncate(time.Millisecond)), true
		}
		return b.prolong(b.long[0].Limit), true
	}
	missing := b.missing()
	isSpent := b.made >= trialsOfBase || b.made > 0 && b.trials >= freeTrials && p.trialCost > share*p.restCost
	if len(missing) == 0 || isSpent {
		return Order{}, false
	}
	o := Order{At: b.Reached, IsAfterStages: true}
	if short := ordered.Filter(missing, verdict.FaultBound.IsTooShort); len(short) > 0 {
		kind := short[p.rng.Intn(len(short))].Kind
		// The limit is that of the base, whose settings may not allow the kind at all.
		o.Long, o.Lasts = kind, ordered.Find(b.long, func(k wire.FaultKind) bool { return k.Name == kind }).Limit
		if !b.wasBetween[kind] {
			b.wasBetween[kind] = true
			o.At, o.IsAfterStages = p.betweenStages(b), false
		}
	}
	for _, f := range missing {
		// One kind may always lead to a known failure, and must not spoil the runs of all others.
		if isLeftOut := b.trials >= freeTrials/2 && p.rng.Intn(2) == 0; f.Tried == 0 && f.Kind != o.Long && !isLeftOut {
			o.Brief = append(o.Brief, f.Kind)
		}
	}
	return o, true
}

func (b *base) prolong(lasts time.Duration) Order {
	return Order{At: wire.Moment{Time: b.lasting.Until, Step: b.lasting.LastStep}, Prolonged: b.lasting, Lasts: lasts}
}

// sample returns a trial with any long fault. Half of them are shorter than the limit, because a longer fault may also
// repair the damage, as when a node is forgotten altogether.
func (p *Planner) sample(b *base) Order {
	const shortest = 1.0 / 16 // of the limit
	kind := b.long[p.rng.Intn(len(b.long))]
	lasts := kind.Limit
	if p.rng.Intn(2) == 0 {
		lasts = time.Duration(float64(lasts) * math.Pow(shortest, p.rng.Float64())).Truncate(time.Millisecond)
	}
	if b.lasting != nil && p.rng.Intn(3) > 0 {
		return b.prolong(lasts)
	}
	return Order{At: p.betweenStages(b), Long: kind.Name, Lasts: lasts}
}

// betweenStages returns the moment of a stage other than the last of the question, unless there is only one.
func (p *Planner) betweenStages(b *base) wire.Moment {
	if b.IsPartial {
		return b.Stages[p.rng.Intn(len(b.Stages))]
	}
	if len(b.Stages) < 2 {
		return b.Began
	}
	return b.Stages[p.rng.Intn(len(b.Stages)-1)]
}
