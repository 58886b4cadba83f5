//go:build go1.27

package control

import ijon "github.com/ijongo/ijongo/runtime"

// Suspicions is a set of indexes of [ijon.Run.Suspicions]. It has a bit for each.
type Suspicions [(ijon.MaxFollowed + 63) / 64]uint64

// Add adds an index to the set.
func (s *Suspicions) Add(index int) { s[index/64] |= 1 << (index % 64) }

// Has reports whether an index is in the set.
func (s *Suspicions) Has(index int) bool { return s[index/64]>>(index%64)&1 != 0 }

// Keys returns those of the suspicions in the set.
func (s *Suspicions) Keys() (keys []string) {
	if *s == (Suspicions{}) {
		return nil
	}
	for i, suspicion := range (ijon.Run{}).Suspicions() {
		if s.Has(i) {
			keys = append(keys, suspicion.Key)
		}
	}
	return keys
}
