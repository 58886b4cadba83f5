package runtime

// A stride is what a goroutine does from a point, or from the start of its turn, up to the next
// of either. If the world asks for it, strides are numbered, and one of them is moved: its
// goroutine is held, makes that one stride just before a later one, and is held again. The two
// extra turns take no time and draw nothing, so the other goroutines keep their order.
var simMove struct {
	on     bool
	stride uint64 // the number of the latest stride

	listFrom uint64 // the time from which the report lists strides
	listRoom uint64 // how many more it lists
	held     uint64 // the stride that is moved
	length   uint64 // the length of the hold, in nanoseconds
	before   uint64 // the stride before which it runs; 0 is the end of the hold
	varied   uint64 // the stride at which the clock skips, and the fork takes place
	skip     uint64 // the nanoseconds that the clock skips

	member uint32    // the goroutine that is held, or 0
	until  int64     // the end of the hold
	moved  bool      // the stride has begun
	next   [2]uint32 // the goroutines that get the next turns, or 0
}

// simSetMove reads FROM.ROOM.HELD.LENGTH.BEFORE.VARIED.SKIP.
func simSetMove(s string) (ok bool) {
	m := &simMove
	for _, field := range [...]*uint64{&m.listFrom, &m.listRoom, &m.held, &m.length, &m.before, &m.varied, &m.skip} {
		var item string
		item, s, _ = simCut(s, '.')
		if *field, ok = simNumber(item); !ok {
			return false
		}
	}
	m.on = true
	return s == ""
}

// simMoving reports whether gp is making the stride that is moved.
func simMoving(gp *g) bool { return simMove.moved && gp.sim == simMove.member }

// simStride is called before each stride. It reports whether gp has to wait, and for how long.
func simStride(gp *g) (waits bool, length int64) {
	m := &simMove
	if simMoving(gp) {
		m.member, m.until = 0, simClock.now+int64(m.length)
		return true, int64(m.length)
	}
	if gp.goid == 1 && simClock.now < m.until { // it would end the process, and so hide a failure
		return true, m.until - simClock.now + int64(m.length)
	}
	m.stride++
	simReportStride(gp)
	if m.stride == m.varied {
		simVaryStride()
	}
	switch {
	case m.stride == m.held:
		m.member, m.until = gp.sim, simClock.now+int64(m.length)
		return true, int64(m.length)
	case gp.sim == m.member && m.stride == m.before: // or this place would differ from the others by the second hold
		m.moved = true
	case gp.sim == m.member:
		m.member = 0
	case m.stride == m.before && m.member != 0:
		m.moved, m.next = true, [2]uint32{m.member, gp.sim}
		return true, 0
	}
	return false, 0
}

// simVaryStride changes what a control differs in.
func simVaryStride() {
	simClock.now += int64(simMove.skip)
	if simFork.turn == 0 {
		return
	}
	simForkNow()
	if simFork.only == 0 { // ranks and the order of the queue would outlast the fork
		simRank.on, simTurn.random = false, 256
	}
}

// simStrideAtPoint begins a stride of gp, which has the turn.
func simStrideAtPoint(gp *g) {
	waits, length := simStride(gp)
	if !waits {
		gogo(&gp.sched)
	}
	simStepAside(gp, length)
}

// simStrideWaits begins a stride of gp, whose turn has come, or reports that it has to wait.
func simStrideWaits(gp *g) bool {
	waits, length := simStride(gp)
	if waits {
		gp.simStep.disturbed = true
		simDelay(gp, length)
	}
	return waits
}

// simMoveNext takes the goroutine that has an extra turn from its queue, or returns nil.
func simMoveNext() *g {
	m := &simMove
	member := m.next[0]
	if member == 0 {
		return nil
	}
	m.next = [2]uint32{m.next[1]}
	for _, q := range [...]*simQueue{&simTurn.ready, &simLate.who} {
		for i := range q.len() {
			if gp := q.at(i).gp.ptr(); gp.sim == member {
				gp.simStep.disturbed = false
				return q.take(i)
			}
		}
	}
	return nil
}

func simReportStride(gp *g) {
	m, f := &simMove, &simReport
	if f.open && m.listRoom > 0 && uint64(simClock.now) >= m.listFrom {
		m.listRoom--
		f.string("stride\t")
		f.resumes(m.stride, gp, simClock.now, 32)
	}
}
