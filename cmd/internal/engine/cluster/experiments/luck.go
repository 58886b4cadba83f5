package experiments

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
)

import "github.com/ijongo/ijongo/cmd/internal/failure/lab"

// salts changes the random numbers from a step on, and leaves the run before it as it is.
type salts struct{}

func (salts) Reseed(v experiment.Variant, step, n int) experiment.Variant { return salted(v, step, n) }

// salted is [Luck.Reseed].
func salted(v experiment.Variant, step, n int) experiment.Variant {
	if step == experiment.WholeRun {
		return v.WithSeed(n)
	}
	v.Step, v.Salt = step, uint64(n)*0x9e3779b97f4a7c15
	return v
}

// mostSalts is the most runs in which the failures of a twin are still significant.
const mostSalts = 12

// Chance adds runs until enough have failed, or until that is unlikely.
func (salts) Chance(rate func(n int) lab.Rate) lab.Rate {
	for n := experiment.EnoughHits; ; n += 2 {
		r := rate(n)
		isHopeless := n > experiment.EnoughHits && r.Hits*mostSalts < n*experiment.EnoughHits/2
		if r.Hits >= experiment.EnoughHits || n == mostSalts || isHopeless {
			return r
		}
	}
}

// Refutes reports false. The cause then says that it may be only a part of the bug.
func (salts) Refutes(_, _ int) bool { return false }
