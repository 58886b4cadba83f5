package symptom

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A Symptom is how a run has failed.
type Symptom struct {
	wire.Facts
	key, check, text string
}

// Of returns the symptom of an outcome, of which it needs Key, Check, Text and any Facts.
func Of(o wire.Outcome) Symptom {
	if o.Facts == nil {
		o.Facts = new(factsIn(o.Key, o.Check, o.Text))
	}
	return Symptom{*o.Facts, o.Key, o.Check, o.Text}
}

// Detail returns the text of the failure without what the headline says.
func (s Symptom) Detail() string {
	detail, cut := strings.CutPrefix(s.text, s.Lead)
	if cut && s.Panicked {
		return s.Machine + " panics" + detail
	}
	if s.Chained && s.Deadlocked != nil { // Waits has the whole cycle, under other letters
		detail, _, _ = strings.Cut(detail, "\n")
	}
	return detail
}

// Message returns the text of the failure and its circumstances, with at most so many calls of each stack.
func (s Symptom) Message(calls int) string {
	text := s.text
	if s.Panicked {
		text = "violated: " + s.key + "\n" + s.Detail()
	}
	return Text(append(Lines(text, calls), s.Circumstances(calls)...))
}

// Circumstances returns what the facts add to the text.
func (s Symptom) Circumstances(calls int) (lines []Line) {
	add := func(holds bool, format string, args ...any) {
		if holds {
			lines = append(lines, Line{Text: fmt.Sprintf(format, args...)})
		}
	}
	add(s.Deadlocked != nil, "deadlock: requests wait for each other in a cycle, on %s", strings.Join(s.Deadlocked, " and "))
	add(s.Ready, "%s was ready", s.Machine)
	add(s.Awaited != "", "%s was not ready yet: it had not printed %q", s.Machine, s.Awaited)
	add(s.Main != nil, "the main goroutine of %s was", s.Machine)
	if s.Ready { // it is most likely where it always is
		calls = 1
	}
	var main []crash.Frame
	for _, f := range s.Main {
		main = append(main, crash.Frame{Func: f.Func, Pos: f.Pos})
	}
	return append(lines, stackLines(main, calls)...)
}
