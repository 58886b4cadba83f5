//go:build go1.26

package strike

import ijon "github.com/ijongo/ijongo/runtime"

// Advance learns that a node has taken the run further along a suspicion.
func (s *Search) Advance(ijon.Advance, int) {}
