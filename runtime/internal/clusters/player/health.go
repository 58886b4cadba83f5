//go:build go1.27

package player

import (
	"cmp"
	"math/bits"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/compiled"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/fault"
)

// health says which machines are up and connected, and since when no fault has been in force.
type health struct {
	*runContext
	machines *machines
	plan     *plan
}

// reshaped says what may have changed the members of the cluster, or returns "". A correct server may
// then wait for one that does not exist.
func (hl *health) reshaped() string {
	for m := 1; m < len(hl.names) && hl.Reshaped == ""; m++ {
		if hl.machines.lives[m].leaves {
			return "a request that lets " + hl.names[m] + " leave"
		}
	}
	return hl.Reshaped
}

// Calm returns the longest time without a fault since some instant.
func (hl *health) Calm(since time.Duration) time.Duration { return hl.calmBetween(since, Now(), 0) }

// calmBetween returns the longest time without a fault between two instants. The crashes of one machine
// do not count, since the process that is examined has not had them yet.
func (hl *health) calmBetween(from, until time.Duration, examined int) (longest time.Duration) {
	busy := append(hl.disturbances(examined), interval{until, until})
	slices.SortFunc(busy, func(a, b interval) int { return cmp.Compare(a.from, b.from) })
	for _, b := range busy {
		if b.from <= until {
			longest, from = max(longest, b.from-from), max(from, b.until)
		}
	}
	return longest
}

// disturbances returns the times of all faults and delays, but for the crashes of one machine.
func (hl *health) disturbances(except int) (all []interval) {
	for i := range hl.plan.faults {
		switch f := &hl.plan.faults[i]; {
		case f.HoldsDown():
			for _, m := range (f.From &^ spec.Only(except)).Numbers() {
				all = append(all, interval{f.At, hl.machines.lives[m].startAfter(f.At)})
			}
		case f.Kind != abi.Reseed:
			all = append(all, interval{f.At, f.Over()})
		}
	}
	for i, at := range hl.block.Status.Acted[:hl.script.Length] {
		if s := &hl.script.Steps[i]; at != 0 && s.Action().Has(fault.OnGoroutine) {
			all = append(all, interval{at, at + time.Duration(s.Amount)})
		}
	}
	for _, m := range hl.names.Servers().Numbers() { // it may have joined late
		all = append(all, interval{0, hl.machines.lives[m].startAfter(0)})
	}
	return all
}

// Some faults outlast the duration of their step. A process may use its time to shut down, and is
// then down for that duration. A packet, an fsync or a goroutine may still be delayed.

// lingersUntil returns when the faults are really over, as far as that is known now.
func (hl *health) lingersUntil() time.Duration {
	until := hl.delayedUntil()
	for i := range hl.plan.faults {
		f := &hl.plan.faults[i]
		if !f.CrashesLater() {
			if f.Kind != abi.Reseed && f.Until < compiled.Open {
				until = max(until, f.Over())
			}
			continue
		}
		for m := 1; m < len(hl.names); m++ {
			if f.From.Has(m) {
				until = max(until, hl.machines.lives[m].affectedUntil(f))
			}
		}
	}
	return until
}

// Majority returns those of some servers that are up and connected, if they are more than half,
// and when the latest fault began or ended. A system that tolerates the loss of a minority has
// to make progress then.
//
// No fault may touch the members, the other servers, or a link among those and the clients. Each
// server of the minority has to be down, paused, or cut off from all members in both directions:
// a leader that is slow, or that only the clients cannot reach, need not be replaced.
func (hl *health) Majority(of spec.Set) (members spec.Set, since time.Duration) {
	now, up, leaving := Now(), hl.upServers(), spec.Set(0)
	for m := 1; m < len(hl.names); m++ {
		l := &hl.machines.lives[m]
		since = max(since, l.began, l.ended)
		if l.leaves {
			leaving |= spec.Only(m)
		}
	}
	since = max(since, hl.delayedUntil(), hl.plan.changedAt(now))
	if since > now {
		return 0, now
	}
	for rest := up; rest != 0; rest &= rest - 1 {
		group := hl.plan.healthyGroup(bits.TrailingZeros64(uint64(rest)), up, now)
		if others := hl.names.Servers() &^ of; 2*size(group&of&^leaving) > size(of) && group&others == others {
			return group & of, since
		}
	}
	return 0, since
}

func (hl *health) upServers() (up spec.Set) {
	for m := 1; m < len(hl.names); m++ {
		if hl.machines.lives[m].up {
			up |= spec.Only(m)
		}
	}
	return up
}

// delayedUntil returns when the last goroutine that a step has delayed goes on.
func (hl *health) delayedUntil() (until time.Duration) {
	for i, at := range hl.block.Status.Acted[:hl.script.Length] {
		if s := &hl.script.Steps[i]; at != 0 && s.Action().Has(fault.OnGoroutine) && s.Cue < compiled.RareWindow {
			until = max(until, at+time.Duration(s.Amount))
		}
	}
	return until
}

// affectedUntil returns until when a machine is affected by a fault that may end its process some
// time after it has begun. That is the deadline while the process runs, and then the next start.
func (l *life) affectedUntil(f *compiled.Injection) time.Duration {
	last := f.Until // instant at which the fault can meet a process
	if f.Has(fault.Graceful) {
		last = f.At
	}
	switch {
	case l.began > last:
		return 0
	case l.up:
		return last + f.Delay() + settling
	case l.back < compiled.Open:
		return l.back
	}
	return 0
}

// An interval is a time in which a fault may explain that something waits.
type interval struct{ from, until time.Duration }

// startAfter returns the first start of a machine from some time on, or compiled.Forever.
func (l *life) startAfter(at time.Duration) time.Duration {
	for _, start := range l.starts {
		if start >= at {
			return start
		}
	}
	return compiled.Forever
}
