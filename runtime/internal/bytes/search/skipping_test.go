//go:build go1.27

package search

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestSkipping(t *testing.T) {
	stops := func(s *skipping, runs, corpus int) bool {
		for ; runs > 0; runs-- {
			if s.count(&wire.Outcome{Skipped: true}, corpus) != nil {
				return true
			}
		}
		return false
	}
	s := new(skipping)
	if stops(s, maxSkipped-1, 0) || stops(s, maxSkipped-1, 1) {
		t.Error("a search stops although it finds something")
	}
	if !stops(s, 1, 1) {
		t.Error("a search goes on although it tests nothing")
	}
	if s = new(skipping); s.count(&wire.Outcome{}, 0) != nil || stops(s, 2*maxSkipped, 0) {
		t.Error("a search stops although a run was not skipped")
	}
}
