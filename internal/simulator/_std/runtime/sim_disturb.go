package runtime

import _ "unsafe"

// Disturbances are what a busy machine does: a goroutine whose turn has come
// begins late, and one that could go on is preempted. Each has a number that
// follows from the step at which it happens, so that a run can be repeated with
// some of them, and those are the same.
var simDisturb struct {
	delays   uint32 // of a million turns, how many begin late
	delayMax int64
	delayCap int64  // if not 0, longer delays and holds are cut to it; unlike delayMax it changes no draw
	switches uint32 // of a million points, how many preempt
	drawn    uint32
	number   uint64      // of the last one that was made
	points   uint64      // places so far where a goroutine could be preempted
	all      bool        // make all that are drawn
	keep     [][2]uint64 // if not, those in these ranges
}

// simLate holds those whose turn has come, but begins later.
var simLate struct {
	first int64 // when the first of them goes on; 0: nobody is late
	turns int64 // that others have had since nobody was late
	who   simQueue
}

// simDraws reports whether the next disturbance is to be made.
func simDraws(number uint64) bool {
	d := &simDisturb
	d.drawn++
	made := d.all
	for _, r := range d.keep {
		made = made || r[0] <= number && number <= r[1]
	}
	if made {
		d.number = number
	}
	return made
}

// simIsLate decides whether the turn of gp, which has come, begins later.
func simIsLate(gp *g) bool {
	simClock.now += simClock.turn
	if !gp.simStep.turn() || simDisturb.delays == 0 || gp.simKeeps {
		return false
	}
	x := gp.simStep.random(simStreams.disturb)
	if x%1e6 >= uint64(simDisturb.delays) || !simDraws(x>>32) {
		return false
	}
	length := simLength(x)
	gp.simStep.disturbed = true
	simReportDisturbance(gp, length)
	simDelay(gp, length)
	return true
}

// simLength draws how late somebody is: as often between 16 and 32 µs as between
// 64 and 128 ms.
func simLength(x uint64) int64 {
	const least = 16_000
	d := &simDisturb
	octaves := uint64(1)
	for span := int64(least); span*2 < d.delayMax; span *= 2 {
		octaves++
	}
	length := int64(least) << (simMix(&x) % octaves)
	return simCapped(min(length+int64(simMix(&x)%uint64(length)), d.delayMax))
}

func simCapped(length int64) int64 {
	if most := simDisturb.delayCap; most != 0 {
		return min(length, most)
	}
	return length
}

func simDelay(gp *g, length int64) {
	until := simClock.now + length
	simLate.who.add(gp, until)
	if simLate.first == 0 || until < simLate.first {
		simLate.first = until
	}
}

// simCallLate lets those go on whose time has come.
func simCallLate() {
	l := &simLate
	if l.first == 0 || l.first > simClock.now {
		return
	}
	l.first = 0
	for i := 0; i < l.who.len(); {
		u := l.who.at(i).until
		if u <= simClock.now {
			simTurn.ready.add(l.who.take(i), 0)
			continue
		}
		if l.first == 0 || u < l.first {
			l.first = u
		}
		i++
	}
}

// simPoint is called where a goroutine could be preempted: before it takes a
// lock, sends, receives or selects, and where instrumented code says so.
//
//go:linkname simPoint
func simPoint() {
	if simHost.on {
		simNodePoint()
		return
	}
	if getg().sim == 0 || !sim.on || getg().simKeeps {
		return
	}
	simTires()
	simClock.now += simWork
	d := &simDisturb
	d.points++
	step := &getg().simStep
	step.point()
	switch {
	case simMoving(getg()): // it is about to be held
	case simRank.on:
		simRankPoint()
	case d.switches != 0 && simOthers() && simMayYield():
		if x := step.random(simStreams.disturb); x%1e6 < uint64(d.switches) && simDraws(x>>32) {
			mcall(simPreempt)
		}
	}
	if simMove.on && simMayYield() {
		mcall(simStrideAtPoint)
	}
}

// simOthers reports whether another member could run now.
func simOthers() bool { return simTurn.ready.len() > 0 || simWoken() }

// simWoken reports whether a member has become runnable in this turn. The goroutines of
// the runtime do not count: when they can run depends on real time.
func simWoken() bool {
	pp := getg().m.p.ptr()
	if next := pp.runnext.ptr(); next != nil && next.sim != 0 {
		return true
	}
	for i := pp.runqhead; i != pp.runqtail; i++ {
		if pp.runq[i%uint32(len(pp.runq))].ptr().sim != 0 {
			return true
		}
	}
	return false
}

// simPreempt takes the turn away from gp. On a machine where goroutines are late, one
// in four does not come back at once.
func simPreempt(gp *g) {
	length := int64(0)
	if x := simDisturb.number; simDisturb.delays != 0 && x%4 == 0 {
		length = simLength(x)
	}
	simSendAway(gp, length)
}

// simSendAway ends the turn of gp, which may have it again after some time.
func simSendAway(gp *g, length int64) {
	simReportDisturbance(gp, length)
	simStepAside(gp, length)
}

// simStepAside is simSendAway without a line in the report.
func simStepAside(gp *g, length int64) {
	gp.simStep.disturbed = true
	simYields(gp)
	simTurn.away = length
	goschedImpl(gp, false)
}
