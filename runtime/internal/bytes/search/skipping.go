//go:build go1.27

package search

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// maxSkipped is how many runs a search makes without a find if the fuzz function skips every one.
const maxSkipped = 1000000

// A skipping notices a search in which nothing is tested.
type skipping struct {
	tested bool // some run was not skipped
	corpus int  // its size after the latest find
	runs   int  // since then
}

// count notes a run. It returns an error if the search is to stop.
func (s *skipping) count(o *wire.Outcome, corpus int) error {
	if s.tested = s.tested || !o.Skipped; s.tested {
		return nil
	}
	if corpus != s.corpus {
		s.corpus, s.runs = corpus, 0
	}
	if s.runs++; s.runs < maxSkipped {
		return nil
	}
	return fmt.Errorf("the fuzz function has skipped every run, the last %d without new coverage (add an input that it accepts with f.Add)", s.runs)
}
