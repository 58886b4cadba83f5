//go:build go1.27

package executor

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
)

// A growingText is the scenario of a drawn run so far. The engine needs it if the run hangs, or ends the
// worker. The zero value is that of a new run.
type growingText struct {
	text []byte
	ends []int // of the lines before the steps, and of each step
}

// update replaces the steps from one on, and returns the text. The earlier steps have been played, so its
// cost does not grow with them.
func (w *growingText) update(s *scenario.Scenario, from int) []byte {
	if len(w.ends) == 0 {
		head := *s
		head.Steps = nil
		w.text = head.Format()
		w.ends = []int{len(w.text)}
	}
	if from+1 < len(w.ends) {
		w.text, w.ends = w.text[:w.ends[from]], w.ends[:from+1]
	}
	for _, step := range s.Steps[len(w.ends)-1:] {
		w.text = append(w.text, fmt.Sprintf("%v, seed %d\n", step, step.Seed)...)
		w.ends = append(w.ends, len(w.text))
	}
	return w.text
}
