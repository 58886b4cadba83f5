package cover

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// A Stage says what has happened at a stage of a suspicion, or at an annotation. Its numbers count times, and not runs.
type Stage struct {
	Text       string
	Came       uint64      // to its place, after the previous stage
	Passed     uint64      // with all conditions true
	Conditions []Condition `json:",omitempty"` // in the order of their evaluation, which ends at the first false one
	Ended      []Ending    `json:",omitempty"` // by the places that are forbidden since the previous stage
	Dropped    uint64      `json:",omitempty"` // attempts that have passed, and for which there was no room
}

// A Condition says how often a part of a condition was true, together with all parts before it.
type Condition struct {
	Text string
	True uint64
}

// An Ending says how often a forbidden place has ended attempts.
type Ending struct {
	Text  string
	Times uint64
}

// IsSuspicion reports whether the item is a seq of places.
func (i *Item) IsSuspicion() bool { return (*probe.Item)(i).IsSuspicion() }

// Stages returns the stages of a suspicion. Any other item has one, whose conditions are its clause if.
func (i *Item) Stages() (list []Stage) {
	for _, bins := range (*probe.Item)(i).Stages() {
		s := Stage{Text: bins.Text, Passed: i.hits(func(b *Bin) bool { return b.Kind != probe.Info })}
		switch {
		case i.IsSuspicion():
			s.Passed, s.Dropped = i.Bins[bins.Passed].Hits, i.Bins[bins.Dropped].Hits
			s.Came = s.Passed
		case i.Kind == string(probe.VerbSometimes):
			s.Conditions = []Condition{{"its expression", s.Passed}}
			s.Came = i.hits(func(b *Bin) bool { return b.Name == "evaluated" })
		default:
			s.Came = s.Passed + i.hits(func(b *Bin) bool { return b.Kind == probe.Info && !i.isMiss(b) })
		}
		for _, miss := range slices.Backward(bins.Missed) {
			s.Conditions = slices.Insert(s.Conditions, 0, Condition{miss.Text, s.Came})
			s.Came += i.Bins[miss.Bin].Hits
		}
		for _, end := range bins.Ended {
			s.Ended = append(s.Ended, Ending{end.Text, i.Bins[end.Bin].Hits})
		}
		list = append(list, s)
	}
	return list
}

// hits adds up those of some bins.
func (i *Item) hits(counts func(*Bin) bool) (sum uint64) {
	for k := range i.Bins {
		if b := &i.Bins[k]; counts(b) {
			sum += b.Hits
		}
	}
	return sum
}

// isMiss reports whether a bin of an item that is no suspicion counts a false part of its clause if.
func (i *Item) isMiss(b *Bin) bool {
	return b.Kind == probe.Info && slices.ContainsFunc((*probe.Item)(i).Stages()[0].Missed, func(r probe.Reason) bool { return &i.Bins[r.Bin] == b })
}

// WasVisited reports whether an item that is no suspicion has a hit in any bin, other than for a false clause if.
func (i *Item) WasVisited() bool {
	return i.hits(func(b *Bin) bool { return b.Hits > 0 && !i.isMiss(b) }) > 0
}

// NeverTrue returns the first condition that was evaluated and never true, or "".
func (s *Stage) NeverTrue() string {
	k := slices.IndexFunc(s.Conditions, func(c Condition) bool { return c.True == 0 })
	if k < 0 || s.Came == 0 {
		return ""
	}
	return s.Conditions[k].Text
}

// Account says how often runs have come to the stage with an index, and how often its conditions were true:
//
//	it came 80 times after stage 2; a > 1 was true 41 times; then n < 0 was never true
//
// The subject is what comes, such as "its line ran".
func (s *Stage) Account(subject string, index int) string {
	parts := []string{subject + " " + plural.Of(s.Came, "time") + After(index)}
	for k, c := range s.Conditions {
		text := c.Text
		if k > 0 {
			text = "then " + text
		}
		if c.True == 0 {
			return strings.Join(append(parts, text+" was never true"), "; ")
		}
		parts = append(parts, text+" was true "+plural.Of(c.True, "time"))
	}
	return strings.Join(parts, "; ")
}

// Endings says how often forbidden places have ended the attempts that waited for the stage. It is "" if none has.
func (s *Stage) Endings() string {
	var parts []string
	for _, e := range s.Ended {
		if e.Times > 0 {
			parts = append(parts, e.Text+" ended the attempts "+plural.Of(e.Times, "time"))
		}
	}
	return strings.Join(parts, "; ")
}

// After returns the words for the time at which runs wait for the stage with an index, with a space before them.
func After(index int) string {
	if index == 0 {
		return ""
	}
	return fmt.Sprint(" after stage ", index)
}

// LineRan is the subject of an [Stage.Account] of an annotation.
const LineRan = "its line ran"

// Obstacle says what has kept all runs from an annotation, or from a stage of a suspicion, as far as the bins show
// that. It is "" if nothing has.
func (i *Item) Obstacle() string {
	stages := i.Stages()
	k := slices.IndexFunc(stages, func(s Stage) bool { return s.Passed == 0 })
	switch {
	case k < 0:
		return ""
	case !i.IsSuspicion() && stages[k].NeverTrue() != "":
		return stages[k].Account(LineRan, k)
	case !i.IsSuspicion():
		return ""
	}
	s := &stages[k]
	text := "it never came" + After(k)
	if s.Came > 0 {
		text = s.Account("it came", k)
	}
	if endings := s.Endings(); endings != "" {
		text += "; " + endings
	}
	return fmt.Sprintf("stage %d of %d blocks: %s", k+1, len(stages), text)
}
