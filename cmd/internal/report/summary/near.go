package summary

import (
	"fmt"

	"github.com/ijongo/ijongo/internal/base/plural"
)

// singleEdits returns how many edits the scenario of -near has, and how many of them were tried.
func (s *search) singleEdits() (edits, tried int) {
	if s.Steering == nil || s.Steering.Near == nil {
		return 0, 0
	}
	for _, k := range s.Steering.Near.Kinds {
		edits, tried = edits+k.Edits, tried+k.Tried
	}
	return edits, tried
}

// near says which edits of the user's scenarios a search has tried.
func (s *search) near() {
	if s.Steering == nil || s.Steering.Near == nil {
		return
	}
	n := s.Steering.Near
	edits, tried := s.singleEdits()
	if edits == 0 {
		s.say("edits", plural.Of(n.Drawn, "run")+" of committed scenarios with one or two edits", 1)
		return
	}
	var kinds []string
	for _, k := range n.Kinds {
		kinds = append(kinds, fmt.Sprintf("%s %d of %d", k.Name, k.Tried, k.Edits))
	}
	lead := fmt.Sprintf("tried %d of %s and %s: ", tried, plural.Of(edits, "single edit"), plural.Of(n.Drawn, "pair"))
	s.list(row{Label: "edits", Lead: lead, Items: kinds}, 0, 0, 1)
}

func (s *search) finishEdits() string {
	edits, tried := s.singleEdits()
	if edits > 0 && tried >= edits {
		return "search longer for more pairs of edits, or without -near for what is further from the scenario"
	}
	return when(edits > 0, "search longer: all single edits take about %s", plural.Of(edits, "run"))
}
