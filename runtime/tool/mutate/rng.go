//go:build go1.27

package mutate

import (
	"encoding/binary"
	"math/bits"

	"github.com/ijongo/ijongo/runtime/internal/common/hashing"
)

// An RNG is SplitMix64. Every decision of a search is drawn from one of them.
type RNG struct{ state uint64 }

// NewRNG gives each worker, and each life of a worker, its own stream.
func NewRNG(seed uint64, worker, restarts int) *RNG {
	r := &RNG{seed}
	for _, n := range []int{worker, restarts} {
		r.state = r.Next() ^ uint64(n)
	}
	r.state = r.Next()
	return r
}

func (r *RNG) Next() uint64 {
	r.state += 0x9E3779B97F4A7C15
	return hashing.Mix(r.state)
}

// Intn draws from 0 to n-1; n must be positive.
func (r *RNG) Intn(n int) int {
	hi, _ := bits.Mul64(r.Next(), uint64(n))
	return int(hi)
}

// Float64 draws from 0 to 1, without 1.
func (r *RNG) Float64() float64 { return float64(r.Next()>>11) / (1 << 53) }

// Fill overwrites p.
func (r *RNG) Fill(p []byte) {
	for ; len(p) >= 8; p = p[8:] {
		binary.LittleEndian.PutUint64(p, r.Next())
	}
	if len(p) > 0 {
		var word [8]byte
		binary.LittleEndian.PutUint64(word[:], r.Next())
		copy(p, word[:])
	}
}
