package flake

import "math"

// Seeds are the N seeds First, First+Step, First+2*Step and so on.
type Seeds struct {
	First, Step uint64
	N           int
}

// One is a single seed.
func One(seed uint64) Seeds { return Seeds{First: seed, Step: 1, N: 1} }

// Upto are the seeds below n, or all if n is 0.
func Upto(n int) Seeds {
	if n == 0 {
		n = math.MaxInt
	}
	return Seeds{Step: 1, N: n}
}

// Shard is the part of the seeds for machine i of n, counted from 1.
func (s Seeds) Shard(i, n int) Seeds {
	return Seeds{First: s.First + uint64(i-1)*s.Step, Step: s.Step * uint64(n), N: s.N/n + min(max(s.N%n-i+1, 0), 1)}
}

func (s Seeds) at(i int) uint64 { return s.First + uint64(i)*s.Step }
