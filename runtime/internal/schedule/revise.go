package schedule

import (
	"hash/crc64"
	"time"

	"github.com/ijongo/ijongo/runtime/fuzz/mutate"
	"github.com/ijongo/ijongo/runtime/internal/fault"
	"github.com/ijongo/ijongo/runtime/scenario"
)

const (
	// An event without an effect gets maxRedraws other operands, and after each operandRedraws another kind.
	maxRedraws     = 24
	operandRedraws = 4

	// In one schedule of stayDownOneIn a machine stays down.
	stayDownOneIn = 8

	// A long outage comes after at most eventsBefore events, and before at most eventsAfter. It is
	// to meet a cluster that works, and to show what comes of its end.
	eventsBefore = 16
	eventsAfter  = 16
)

var crcTable = crc64.MakeTable(crc64.ECMA)

// Revise changes an input that the engine has just made, beyond its first kept bytes. The engine
// knows neither what the bytes mean nor what a run costs. So here
//
//   - an event that would have no effect is drawn again;
//   - one that the cluster's limits forbid is left out, and its time goes to the one before;
//   - now and then one becomes an outage.
//
// Plain is as in a [State]. The result is no longer than the input, whose memory it has.
func (c *Spec) Revise(input []byte, kept int, plain uint64, outages *Outages) []byte {
	if len(input) < headerBytes+recordBytes {
		return input
	}
	v := reviser{Schedule: c.Decode(input[:headerBytes]), rng: mutate.NewRNG(crc64.Checksum(input, crcTable), 0, 0), kept: kept}
	v.state, v.out = v.newConverter(), input[:headerBytes]
	v.state.plain = plain
	events := (len(input) - headerBytes) / recordBytes
	v.plan(events, outages)
	for i := 0; i < events && (v.hasRoom() && i < v.end || len(v.out) < kept); i++ {
		var r record
		copy(r[:], input[headerBytes+i*recordBytes:])
		v.revise(i, r)
	}
	return v.out
}

// A reviser has the schedule so far.
type reviser struct {
	*Schedule
	state converter // after its events
	rng   *mutate.RNG
	out   []byte
	kept  int

	span    fault.Span    // of the outage that is still to come
	from    int           // the first event that may become it
	lasting time.Duration // if it is Long
	end     int           // events from this one on are left out
}

// plan decides whether one of some events becomes an outage.
func (v *reviser) plan(events int, outages *Outages) {
	v.end, v.from = events, v.rng.Intn(events)
	if v.rng.Intn(stayDownOneIn) == 0 && v.spec.mayStayDown() {
		v.span = fault.Rest
	} else if v.lasting = outages.Draw(v.rng, v.spec.LongestOutage); v.lasting > 0 {
		v.span, v.from = fault.Long, v.from%eventsBefore
	}
}

// revise adds the ith record, or what takes its place.
func (v *reviser) revise(i int, r record) {
	switch {
	case len(v.out) < v.kept:
	case v.span != fault.Brief && i >= v.from && v.prolong(&r):
		if v.span == fault.Long {
			v.end = i + 1 + v.rng.Intn(2)*eventsAfter
		}
		v.span = fault.Brief
	case v.redraw(&r, fault.Brief):
	case v.postpone(r):
		return
	default:
		r[kindByte] = byte(kinds[0].Position) // it waits
	}
	v.state.step(v.add(r))
	v.out = append(v.out, r[:]...)
}

// prolong makes a record the planned outage, if that has an effect there.
func (v *reviser) prolong(r *record) bool {
	k := v.spec.drawKind(v.rng, v.span)
	if k == nil {
		return false
	}
	long := *r
	long[kindByte] = byte(k.Position)
	if v.span == fault.Long {
		for long[lastsByte] = 0; outageOf(long[lastsByte]) < v.lasting; {
			long[lastsByte]++
		}
	}
	if !v.redraw(&long, v.span) {
		return false
	}
	*r = long
	return true
}

// redraw changes a record until its event has an effect. It reports false if that fails, or the
// event has no place in the run: to draw those again would leave the cluster less time between faults.
func (v *reviser) redraw(r *record, span fault.Span) bool {
	for n := 1; n <= maxRedraws; n++ {
		k, e := r.kind(), v.decode(*r)
		switch {
		case k.Span == span && v.acts(k, e):
			return true
		case e.Shape == fault.Soon && v.state.isPlain(e.machine), k.move.Has(fault.Stops) && !v.state.mayStop(e), k.move.Has(fault.AtStart) && v.state.begun:
			return false
		case n%operandRedraws == 0:
			r[kindByte] = byte(v.spec.drawKind(v.rng, span).Position)
		case e.lasts == 0:
			r[lastsByte] = byte(v.rng.Next())
		default:
			v.rng.Fill(r[machineByte : choiceByte+1])
		}
	}
	return false
}

// acts reports whether the event of a record with some kind has an effect, and is an outage if that says so.
func (v *reviser) acts(k *kind, e event) bool {
	trial := v.state
	s := trial.step(e)
	return k.verb == scenario.Wait || s.Outage == (k.Span != fault.Brief) && v.state.acts(&s, e)
}

// postpone adds the gap of a record to that of the one before, and reports whether that has room.
func (v *reviser) postpone(r record) bool {
	at, most := len(v.out)-recordBytes+gapByte, longestGap<<v.tempo
	if at < headerBytes || at < v.kept {
		return false
	}
	before := scale(v.out[at], most)
	sum := before + scale(r[gapByte], most)
	if sum > most {
		return false
	}
	for scale(v.out[at], most) < sum {
		v.out[at]++
	}
	v.next += scale(v.out[at], most) - before
	return true
}
