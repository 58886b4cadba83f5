//go:build go1.27

package seeded

import (
	cryptorand "crypto/rand"
	"encoding/base32"
	"encoding/binary"
	"io"
	mathrand "math/rand"
	"math/rand/v2"
	"sync"
	"sync/atomic"

	"github.com/ijongo/ijongo/runtime/internal/common/draw"
)

// Rand1 returns a value whose methods replace the functions of math/rand.
func (p *Place) Rand1() rand1 { return rand1{p.rand1, p} }

// Rand2 returns a value whose methods replace the functions of math/rand/v2.
func (p *Place) Rand2() *rand.Rand { return p.rand2 }

type rand1 struct {
	*mathrand.Rand
	place *Place
}

// seededRun is the latest run in which the program has seeded the global generator of math/rand.
var seededRun atomic.Uint64

// replacesRand1 reports whether the place's stream replaces the global generator of math/rand. It does in every run
// that has not seeded that generator itself.
func (p *Place) replacesRand1() bool { return p.inRun() && seededRun.Load() != draw.Run() }

//lint:file-ignore SA1019 The code under test may call the deprecated functions of math/rand.

// seedHasEffect reports whether rand.Seed does anything, which depends on GODEBUG.
var seedHasEffect = sync.OnceValue(func() bool {
	mathrand.Seed(1)
	first := mathrand.Uint64()
	mathrand.Seed(1)
	return mathrand.Uint64() == first
})

func (rand1) Seed(seed int64) {
	if draw.On() && seedHasEffect() {
		seededRun.Store(draw.Run())
	}
	mathrand.Seed(seed)
}

// Read overrides Rand.Read, which would carry unused bytes from one run into the next.
func (r rand1) Read(b []byte) (int, error) {
	if !r.place.replacesRand1() {
		return mathrand.Read(b)
	}
	return fill(b, r.place.stream), nil
}

func fill(b []byte, s *draw.Stream) int {
	var word [8]byte
	for i := 0; i < len(b); i += len(word) {
		binary.LittleEndian.PutUint64(word[:], s.Next())
		copy(b[i:], word[:])
	}
	return len(b)
}

// A globalSource1 stands in for the global generator of math/rand at one place.
type globalSource1 struct{ place *Place }

func (globalSource1) Seed(int64) {} // see rand1.Seed

func (s globalSource1) Int63() int64 { return int63(s.Uint64()) }

func (s globalSource1) Uint64() uint64 {
	if !s.place.replacesRand1() {
		return mathrand.Uint64()
	}
	return s.place.stream.Next()
}

// int63 drops the bit that the sources of math/rand drop.
func int63(n uint64) int64 { return int64(n &^ (1 << 63)) }

// A globalSource2 does the same for math/rand/v2, whose global generator cannot be seeded.
type globalSource2 struct{ place *Place }

func (s globalSource2) Uint64() uint64 {
	if !s.place.inRun() {
		return rand.Uint64()
	}
	return s.place.stream.Next()
}

// Integer is the constraint of rand.N.
type Integer interface {
	~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint | ~uint8 | ~uint16 | ~uint32 | ~uint64 | ~uintptr
}

// N replaces rand.N.
func N[T Integer](p *Place, n T) T {
	if n <= 0 {
		return rand.N(n) // it panics
	}
	return T(p.rand2.Uint64N(uint64(n)))
}

// Crypto returns a value whose methods replace the functions and the variable of crypto/rand.
func (p *Place) Crypto() crypto { return crypto{p} }

type crypto struct{ place *Place }

// realReader is the first value of crypto/rand.Reader. A program that sets another reader gets the bytes of that one.
var realReader = cryptorand.Reader

func (c crypto) isReplaced() bool { return cryptorand.Reader == realReader && c.place.inRun() }

func (c crypto) Read(b []byte) (int, error) {
	if !c.isReplaced() {
		return cryptorand.Read(b)
	}
	return fill(b, c.place.stream), nil
}

func (c crypto) Text() string {
	if !c.isReplaced() {
		return cryptorand.Text()
	}
	var b [16]byte
	fill(b[:], c.place.stream)
	return base32.StdEncoding.EncodeToString(b[:])[:26] // without the padding
}

// Reader replaces the variable crypto/rand.Reader. The caller may keep the result, so each Read checks whether a run is
// in progress. All places return the same reader, so that two readers compare as equal.
func (c crypto) Reader() io.Reader {
	if cryptorand.Reader != realReader {
		return cryptorand.Reader
	}
	if !draw.On() {
		readerTakenAt.Store(c.place)
	}
	return reader{}
}

type reader struct{}

var (
	readerStream  = draw.NewStream(0)
	readerTakenAt atomic.Pointer[Place] // where the program has last named crypto/rand.Reader between runs
)

// Read returns real random bytes between runs. Later runs may depend on them, so it then reports a cause of
// nondeterminism. The reader has no place of its own, and blames readerTakenAt.
func (reader) Read(b []byte) (int, error) {
	if draw.On() {
		return fill(b, readerStream), nil
	}
	if p := readerTakenAt.Load(); p != nil {
		p.cause.Ran()
	}
	return realReader.Read(b)
}
