//go:build go1.27

package mutate

import (
	"slices"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// swarmFactors multiply the weights of the kinds, drawn again for every run:
// a run in which some kinds of event are missing and others abound goes where
// the average run never does.
var swarmFactors = [4]int{0, 1, 4, 16}

// A swarm draws the kinds of the events of one run.
type swarm struct {
	kinds   []probe.Kind
	mixture []byte // index of the factor of each kind in this run
	upTo    []int  // cumulative weights of this run
}

func newSwarm(kinds []probe.Kind) *swarm {
	kinds = ordered.Head(kinds, 256) // the kind is one byte
	return &swarm{kinds: kinds, mixture: make([]byte, len(kinds)), upTo: make([]int, len(kinds))}
}

// renew draws new weights, or varies those of a mixture that is known.
func (s *swarm) renew(r *RNG, known []byte) {
	if len(s.kinds) == 0 {
		return
	}
	total := 0
	for i, k := range s.kinds {
		if k.Share() > 0 {
			if i < len(known) && r.Intn(varied) != 0 {
				s.mixture[i] = known[i]
			} else {
				s.mixture[i] = byte(r.Intn(len(swarmFactors)))
			}
			total += k.Share() * swarmFactors[s.mixture[i]]
		}
		s.upTo[i] = total
	}
	if total == 0 {
		s.only(r.Intn(len(s.kinds)))
	}
}

// only leaves one kind, from this one on the first that may happen.
func (s *swarm) only(kind int) {
	for i := range s.kinds {
		if k := (kind + i) % len(s.kinds); s.kinds[k].Share() > 0 {
			kind = k
			break
		}
	}
	for i := range s.upTo {
		s.upTo[i] = 0
		if i >= kind {
			s.upTo[i] = 1
		}
	}
}

// kind draws the first byte of an event.
func (s *swarm) kind(r *RNG) byte {
	if len(s.upTo) == 0 {
		return byte(r.Next())
	}
	n := r.Intn(s.upTo[len(s.upTo)-1])
	return byte(slices.IndexFunc(s.upTo, func(upTo int) bool { return n < upTo }))
}
