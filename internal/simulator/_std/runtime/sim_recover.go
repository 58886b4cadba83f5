package runtime

import _ "unsafe"

// simLastPanic is the latest panic in a cluster. A server that recovers from one often logs only its value.
var simLastPanic struct {
	by  uint32 // the number of the goroutine
	at  int64
	n   int
	pcs [48]uintptr

	text [8 << 10]byte // memory for simStackText
}

// simNotePanic is called by gopanic. A deferred function that panics again has no new cause.
//
//go:noinline
func simNotePanic() {
	if gp, p := getg(), &simLastPanic; simLocksCount(gp) && gp._panic == nil {
		const skipped = 2 // this function and gopanic
		p.by, p.at, p.n = gp.sim, simNow(), callers(skipped, p.pcs[:])
	}
}

// simRecentPanic returns the stack of a panic that the calling goroutine has just had, or nothing. It
// does not allocate, and the next call overwrites the result.
//
//go:linkname simRecentPanic
func simRecentPanic() (stack []byte) {
	const recent = 10e6 // nanoseconds
	p := &simLastPanic
	if age := simNow() - p.at; p.by != getg().sim || age < 0 || age > recent {
		return nil
	}
	return simStackText(p.pcs[:p.n])
}

// simStackOf is like simRecentPanic for the present stack of another goroutine, by its number.
//
//go:linkname simStackOf
func simStackOf(number uint32) []byte {
	var pcs [32]uintptr
	self, n := getg(), 0
	systemstack(func() {
		forEachGRace(func(gp *g) {
			if gp.sim == number && gp != self {
				n = gcallers(gp, 0, pcs[:])
			}
		})
	})
	return simStackText(pcs[:n])
}

func simStackText(pcs []uintptr) (stack []byte) {
	systemstack(func() {
		g0 := getg()
		g0.writebuf = simLastPanic.text[:0]
		for _, pc := range pcs {
			u, frame := newInlineUnwinder(findfunc(pc-1), pc-1)
			file, line := u.fileLine(frame)
			print(u.srcFunc(frame).name(), "(...)\n\t", file, ":", line, "\n")
		}
		stack, g0.writebuf = g0.writebuf, nil
	})
	return stack
}
