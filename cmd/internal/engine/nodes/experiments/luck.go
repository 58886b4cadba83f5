package experiments

import (
	"github.com/ijongo/ijongo/cmd/internal/failure/experiment"
)

import "github.com/ijongo/ijongo/cmd/internal/failure/lab"

// seeds changes the seed of the whole run, because nodes cannot change their random numbers at a step.
type seeds struct{}

func (seeds) Reseed(v experiment.Variant, _, n int) experiment.Variant { return v.WithSeed(n) }

// Chance tries many seeds, because another seed may elect another node.
func (seeds) Chance(rate func(n int) lab.Rate) lab.Rate {
	const few, many = 16, 48
	if r := rate(few); r.Hits == 0 || r.Hits >= 2*experiment.EnoughHits {
		return r
	}
	return rate(many)
}

// Refutes reports whether most runs fail. The same bug then most likely shows in other words.
func (seeds) Refutes(otherwise, runs int) bool { return 2*otherwise > runs }
