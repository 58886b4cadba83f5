package campaign

import (
	"maps"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// One oracle may fail for unrelated reasons, such as lost data and a refused connection. All
// have its key, so only their messages tell them apart.

var (
	quoted      = regexp.MustCompile(`"(?:[^"\\]|\\.)*"`)
	messageWord = regexp.MustCompile(`[\pL\pN_]+`)
	plainWord   = regexp.MustCompile(`^\pL{3,}$`)
)

// Message returns the first line of a failure's text that says more than its key.
func Message(key, text string) string {
	if _, rest, ok := strings.Cut(text, "\n"+violationPanic); ok { // stored texts have the exit of the machine before it
		text = violationPanic + rest
	}
	for line := range strings.Lines(text) {
		if !strings.HasPrefix(line, "violated: ") && len(wordsOf(key, line)) > 0 {
			return strings.TrimSpace(line)
		}
	}
	return ""
}

// wordsOf returns the words of a line without its key and without what varies from run to
// run: numbers, identifiers with digits, short names and quoted data.
func wordsOf(key, line string) map[string]bool {
	line = quoted.ReplaceAllString(strings.Replace(line, key, "", 1), "")
	words := map[string]bool{}
	for _, w := range messageWord.FindAllString(line, -1) {
		if plainWord.MatchString(w) {
			words[w] = true
		}
	}
	return words
}

// gist returns the words of the message in a failure's text.
func gist(key, text string) map[string]bool { return wordsOf(key, Message(key, text)) }

// Reworded reports whether two texts of one key differ in more than their data.
func Reworded(key, before, after string) bool {
	return !maps.Equal(gist(key, before), gist(key, after))
}

// alike reports whether two messages share more than half of the words of the shorter one. They
// need not be equal: a list of lost keys gets shorter with the input.
func alike(a, b map[string]bool) bool {
	shared := 0
	for w := range a {
		if b[w] {
			shared++
		}
	}
	return 2*shared > min(len(a), len(b)) || len(a) == 0 || len(b) == 0
}

// Same returns a function that reports whether a run has this failure: its key and, if it
// violates an oracle, a message like its own. The keys of other faults contain their message.
// In a stall of nodes, the same kinds of message also have to repeat.
func (f *Failure) Same() func(wire.Outcome) bool {
	key, want := f.Key, gist(f.Key, f.Text)
	facts := f.Facts
	return func(o wire.Outcome) bool {
		return o.FailsWith(key) && facts.StallsLike(o.Facts) && (o.Fault != wire.Violated || alike(want, gist(key, o.Text)))
	}
}
