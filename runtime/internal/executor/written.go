package executor

import (
	"fmt"

	"github.com/ijongo/ijongo/runtime/scenario"
)

// A written is the text of a steered run's scenario, which grows with the run. A run that is played
// from that text cannot depend on a field that the text leaves out. The zero value is a new run's.
type written struct {
	text []byte
	ends []int // of the lines before the steps, and of each step
}

// update writes the steps from one on, and returns the scenario with those as a replay reads them.
// The earlier ones have been played, so its cost does not grow with them.
func (w *written) update(s *scenario.Scenario, from int) (*scenario.Scenario, error) {
	w.write(s, from)
	tail := append([]byte(nil), w.text[:w.ends[0]]...)
	for _, step := range s.Steps[:from] {
		if step.When != nil && !step.When.Window() {
			tail = append(tail, "when earlier: wait\n"...) // "it" needs a trigger
			break
		}
	}
	parsed, err := scenario.Parse(append(tail, w.text[w.ends[from]:]...))
	if err != nil {
		return nil, fmt.Errorf("the search has written an invalid scenario: %w\n%s", err, w.text)
	}
	parsed.Steps = append(s.Steps[:from:from], parsed.Steps[len(parsed.Steps)-len(s.Steps[from:]):]...)
	return parsed, nil
}

// write replaces the steps from one on, and adds earlier ones that are missing, as in a branch.
func (w *written) write(s *scenario.Scenario, from int) {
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
}
