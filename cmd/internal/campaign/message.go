package campaign

import (
	"maps"

	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Message returns the first line of a failure's text that says more than its key.
func Message(key, text string) string { return symptom.FirstLine(key, text) }

// Reworded reports whether two texts of one key differ in more than their data.
func Reworded(key, before, after string) bool {
	return !maps.Equal(symptom.WordsOf(key, before), symptom.WordsOf(key, after))
}

// Same returns a function that reports whether a run has this failure: its key and, if it
// violates an oracle, a message like its own. The keys of other faults contain their message.
// In a stall of nodes, the same kinds of message also have to repeat.
func (f *Failure) Same() func(wire.Outcome) bool {
	key, want := f.Key, symptom.WordsOf(f.Key, f.Text)
	facts := f.Facts
	return func(o wire.Outcome) bool {
		return o.FailsWith(key) && facts.StallsLike(o.Facts) && (o.Fault != wire.Violated || want.Like(symptom.WordsOf(key, o.Text)))
	}
}
