//go:build go1.27

package probe

import "sync/atomic"

// counting reports whether anybody reads the bins: an engine, or whoever asked
// for coverage. It is set before the first run.
var counting bool

// hits counts how often each bin was hit: in the run, or in the life of a
// process that writes coverage.
var hits = &ownHits

var ownHits [maxBins]uint64

// covered lists the bins that were hit, as bin | event<<32.
var covered binMap

type binMap struct {
	n    atomic.Uint32
	item [maxBins]atomic.Uint64
}

func (b *binMap) note(bin, event uint32) {
	b.item[b.n.Add(1)-1].Store(uint64(bin) | uint64(event)<<32)
	for _, l := range wanted.firstHits.all() {
		l.FirstHit(bin)
	}
}

// clear leaves the coverage of a process that writes it: that is of all runs.
func (b *binMap) clear() {
	if coverage != nil {
		return
	}
	for i := range b.n.Load() {
		atomic.StoreUint64(&hits[uint32(b.item[i].Load())], 0)
	}
	b.n.Store(0)
}

func (b *binMap) save(to []uint64) []uint64 {
	program.settle()
	for k := range b.n.Load() {
		t := b.item[k].Load()
		to = append(to, t, atomic.LoadUint64(&hits[uint32(t)]))
	}
	return to
}

func (b *binMap) load(from []uint64) {
	for ; len(from) > 0; from = from[2:] {
		b.note(uint32(from[0]), uint32(from[0]>>32))
		atomic.StoreUint64(&hits[uint32(from[0])], from[1])
	}
}

func (b *binMap) read(buf []Touch) []Touch {
	program.settle()
	program.Lock()
	defer program.Unlock()
	for i := range b.n.Load() {
		t := b.item[i].Load()
		bin := uint32(t)
		buf = append(buf, Touch{
			ID: FirstItem + ID(program.owner[bin]), Element: uint64(bin), Value: atomic.LoadUint64(&hits[bin]), Event: uint32(t >> 32),
		})
	}
	return buf
}

func (b *binMap) add(t Touch) {
	program.Lock()
	defer program.Unlock()
	if t.Element >= uint64(len(program.owner)) || t.Value == 0 {
		return
	}
	bin := uint32(t.Element)
	if atomic.AddUint64(&hits[bin], t.Value) != t.Value {
		return
	}
	b.note(bin, t.Event)
	if c := coverage; c != nil {
		c.note(bin)
	}
}

// hitBin counts a hit and reports whether it is the first.
func hitBin(bin uint32) bool { return hitBinIn(bin, Event) }

// hitAgain counts a hit if that needs no atomic operation, and reports whether it has. That is so for a bin that has
// been hit before, in a program that runs one goroutine at a time; see [Listener].
//
//go:norace
func hitAgain(bin uint32) bool {
	if !wanted.serial || hits[bin] == 0 {
		return false
	}
	hits[bin]++
	return true
}

// hitBinIn is hitBin with the function that returns the event of a first hit.
func hitBinIn(bin uint32, event func() uint32) bool {
	if collected != nil {
		*collected = append(*collected, bin)
	}
	if atomic.AddUint64(&hits[bin], 1) != 1 {
		return false
	}
	firstHit(bin, event())
	return true
}

func firstHit(bin, event uint32) {
	covered.note(bin, event)
	if c := coverage; c != nil {
		c.note(bin)
	}
	if Tracing() {
		traceBin(bin)
	}
}
