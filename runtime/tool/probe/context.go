//go:build go1.27

package probe

import (
	"bytes"
	"runtime"
	"sync"
	"sync/atomic"
)

// maxContext bounds the contexts that are open at once. Deeper ones fold in
// nothing.
const maxContext = 1024

// context is what ctx folds into set and inc. A function with ctx directives
// opens a frame; the directives in it have levels, by how they are nested, so
// that the end of a block is where a level is left, however it was reached.
var context struct {
	sync.Mutex
	run    uint32 // counts runs: a frame of an earlier one changes nothing
	base   uint32 // depth at which the frame begins
	depth  uint32 // contexts that are open
	folded [maxContext + 1]uint64
	owner  goroutine // the first of the run to open one
}

var (
	ctxNow    atomic.Uint64 // folded[depth], which set and inc fold in
	xorNow    atomic.Uint64 // and what xor has made
	looks     atomic.Uint32 // at contexts: one in lookEvery asks for the goroutine
	ambiguous atomic.Bool   // whether several goroutines were seen in the contexts of a run
)

// lookEvery is how many uses of a context pass until the goroutine is asked
// for again: to learn which one it is takes microseconds.
const lookEvery = 61

// A Frame is what CtxExit needs to restore the contexts of the caller.
type Frame struct{ run, base, depth uint32 }

// CtxEnter opens the frame of a function that has contexts.
func CtxEnter() Frame {
	if raceEnabled {
		defer Hide()()
	}
	if !on {
		return Frame{}
	}
	context.Lock()
	defer context.Unlock()
	f := Frame{context.run, context.base, context.depth}
	context.base = context.depth
	return f
}

// CtxExit, deferred, closes the frame.
func CtxExit(f Frame) {
	if raceEnabled {
		defer Hide()()
	}
	if !on {
		return
	}
	context.Lock()
	defer context.Unlock()
	if f.run == context.run {
		context.base = f.base
		setDepth(f.depth)
	}
}

// Ctx opens a context in the frame. Until CtxLeave or CtxExit, values reported by Set
// and Inc are distinct from the same values outside it. Level is the number of
// contexts open in the frame, including this one.
func Ctx(level int, hash uint64) {
	if !on {
		return
	}
	context.Lock()
	defer context.Unlock()
	noteOwner()
	outer := folded(context.depth)
	for d := context.depth + 1; d < context.base+uint32(level) && d <= maxContext; d++ {
		context.folded[d] = outer // a directive that was jumped over
	}
	d := context.base + uint32(level)
	if d <= maxContext {
		context.folded[d] = mix(outer ^ hash)
	}
	setDepth(d)
}

// CtxLeave ends the contexts of the frame above a level.
func CtxLeave(level int) {
	if raceEnabled {
		defer Hide()()
	}
	if !on {
		return
	}
	context.Lock()
	defer context.Unlock()
	if d := context.base + uint32(level); d < context.depth {
		setDepth(d)
	}
}

func folded(depth uint32) uint64 { return context.folded[min(depth, maxContext)] }

func setDepth(d uint32) {
	context.depth = d
	ctxNow.Store(folded(d))
}

// Xor mixes a value into every later Set and Inc of the run. A second call with the
// same value removes it.
func Xor(hash uint64) {
	if !on {
		return
	}
	for {
		old := xorNow.Load()
		if xorNow.CompareAndSwap(old, old^hash) {
			return
		}
	}
}

// inContext is a situation as the contexts make it.
func inContext(hash uint64) uint64 {
	c, x := ctxNow.Load(), xorNow.Load()
	if c|x == 0 {
		return hash
	}
	if c != 0 && looks.Add(1)%lookEvery == 0 {
		look()
	}
	out := mix(hash ^ mix(c^x))
	if noting {
		noteContext(hash, out, c^x)
	}
	return out
}

// clearContext ends all contexts, for the next run.
func clearContext() {
	context.Lock()
	defer context.Unlock()
	context.run++
	context.base = 0
	context.owner = goroutine{}
	setDepth(0)
	xorNow.Store(0)
}

func look() {
	context.Lock()
	defer context.Unlock()
	if context.owner != current() {
		ambiguous.Store(true)
	}
}

// noteOwner looks at the goroutine that opens a context.
func noteOwner() {
	if context.owner == (goroutine{}) {
		context.owner = current()
		return
	}
	if looks.Add(1)%lookEvery == 0 && context.owner != current() {
		ambiguous.Store(true)
	}
}

// CtxAmbiguous reports whether several goroutines of one run have been seen to use
// contexts, which makes the context of a value nondeterministic. It samples one use in
// 61.
func (Run) CtxAmbiguous() bool { return ambiguous.Load() }

// A goroutine is the beginning of a stack trace, up to its number.
type goroutine [32]byte

// current is the goroutine that calls.
func current() (g goroutine) {
	n := runtime.Stack(g[:], false)
	if end := bytes.IndexByte(g[:n], '['); end >= 0 {
		n = end
	}
	clear(g[n:])
	return g
}
