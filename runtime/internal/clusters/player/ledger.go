//go:build go1.27

package player

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A ledger has the obligations of a run, by the rules that [probe.Eventually] states. It is told of
// events in order of time.
type ledger struct {
	open  []obligation // the oldest first
	keys  map[obligationKey]keyState
	ended func(*obligation, outcome)

	deaths [1 + spec.MaxMachines]int // how many processes of each machine have ended
}

type obligationKey struct {
	id probe.ID
	by uint64
}

// A keyState is what the ledger knows of a key.
type keyState struct {
	open   spec.Set // the machines that have an obligation
	ahead  spec.Set // those whose next one the latest consequent may meet
	latest consequent
}

// A consequent says which process has fulfilled a key, and when.
type consequent struct {
	machine, deaths int
	at              time.Duration
}

// An obligation is the oldest open one of a key on a machine.
type obligation struct {
	obligationKey
	*probe.Annotation
	machine   int
	opened    time.Duration
	site, key string // the position of the antecedent, and the key as text

	// If behind is set, the machine may not have heard of the latest consequent, whose process is away.
	// That meets the obligation by returning to the majority.
	behind bool
}

// recurs reports whether the obligation has no key that tells one occasion from the next. Then a
// consequent from before it may belong to an earlier occasion, such as the election of a dead leader.
func (o *obligation) recurs() bool { return o.by == 0 && o.key == "" }

// An outcome is the end of an obligation.
type outcome struct {
	how      probe.Ending
	machine  int // of the consequent, or else of the obligation
	at, took time.Duration
}

// A condition is the majority with the clients, or no machine, and since when nothing has changed.
type condition struct {
	members spec.Set
	since   time.Duration
	spared  spec.Set // without members: the machines that have a majority among which there is no fault
}

// counts reports whether the time of an obligation runs.
func (c condition) counts(o *obligation) bool {
	return c.members.Has(o.machine) || c.members != 0 && o.Survives == probe.SurvivesCrash
}

// drops reports whether an obligation is to be dropped.
func (c condition) drops(o *obligation) bool {
	return !c.counts(o) && !c.spared.Has(o.machine) && o.Survives == probe.SurvivesNothing
}

// elapsed returns how much of its time an obligation has used at an instant.
func (c condition) elapsed(o *obligation, at time.Duration) time.Duration {
	if !c.counts(o) {
		return 0
	}
	return max(0, at-max(o.opened, c.since))
}

// due returns the first instant at which an obligation can be late.
func (c condition) due(o *obligation, now time.Duration) time.Duration {
	return now + o.Within - c.elapsed(o, now) + 1
}

// oblige takes an antecedent, and returns its obligation if that is new and stays open.
func (l *ledger) oblige(o obligation, c condition) *obligation {
	s, own := l.keys[o.obligationKey], spec.Only(o.machine)
	if s.open&own != 0 {
		return nil
	}
	l.open = append(l.open, o)
	added := &l.open[len(l.open)-1]
	end := outcome{machine: o.machine, at: o.opened}
	ahead, stands := s.ahead&own != 0, l.stands(s.latest, c)
	s.ahead &^= own
	l.keys[o.obligationKey] = s
	switch {
	case ahead && (!o.recurs() || stands && o.opened-max(s.latest.at, c.since) <= o.Within):
		end.how = probe.Early
	case c.drops(added):
		end.how = probe.Dropped
	default:
		added.behind = ahead && !stands
		s.open |= own
		l.keys[o.obligationKey] = s
		return added
	}
	l.ended(added, end)
	l.open = l.open[:len(l.open)-1]
	return nil
}

// stands reports whether the process of a consequent is still running, and in the majority.
func (l *ledger) stands(f consequent, c condition) bool {
	return f.deaths == l.deaths[f.machine] && c.members.Has(f.machine)
}

// fulfill takes a consequent. It asks for the condition only if that matters.
func (l *ledger) fulfill(k obligationKey, machine int, at time.Duration, now func() condition) {
	met := l.keys[k].open
	if met != 0 {
		c := now()
		l.settle(func(o *obligation) (outcome, bool) {
			return outcome{probe.Met, machine, at, c.elapsed(o, at)}, o.obligationKey == k
		})
	}
	l.keys[k] = keyState{ahead: ^(met | spec.Only(machine)), latest: consequent{machine, l.deaths[machine], at}}
}

// drop ends some obligations without a verdict.
func (l *ledger) drop(at time.Duration, which func(*obligation) bool) {
	l.settle(func(o *obligation) (outcome, bool) { return outcome{probe.Dropped, o.machine, at, 0}, which(o) })
}

// review ends the obligations that are late or dropped, or that an earlier consequent now meets.
func (l *ledger) review(at time.Duration, c condition) {
	l.settle(func(o *obligation) (outcome, bool) {
		if o.behind && l.stands(l.keys[o.obligationKey].latest, c) {
			return outcome{probe.Early, o.machine, at, 0}, true
		}
		if took := c.elapsed(o, at); took > o.Within {
			return outcome{probe.Late, o.machine, at, took}, true
		}
		return outcome{probe.Dropped, o.machine, at, 0}, c.drops(o)
	})
}

// settle ends the obligations that have an outcome.
func (l *ledger) settle(outcomeOf func(*obligation) (outcome, bool)) {
	left := l.open[:0]
	for i := range l.open {
		o := &l.open[i]
		end, over := outcomeOf(o)
		if !over {
			left = append(left, *o)
			continue
		}
		s := l.keys[o.obligationKey]
		s.open &^= spec.Only(o.machine)
		l.keys[o.obligationKey] = s
		l.ended(o, end)
	}
	l.open = left
}
