//go:build go1.27

package scenario

import (
	"bytes"
	"fmt"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/fault"
)

// Format returns the text of the scenario, which Parse reads back.
func (s *Scenario) Format() []byte {
	var b bytes.Buffer
	b.WriteString(s.Engine.FirstLine() + "\n")
	b.WriteString(s.formatSettings(false))
	if len(s.Steps) > 0 {
		b.WriteByte('\n')
	}
	for i := range s.Steps {
		step := &s.Steps[i]
		b.WriteString(step.String() + step.metClause())
		if achieved := step.Achieved & step.Recordable(); achieved != 0 { // an edit may have changed the action
			b.WriteString(", " + achieved.String())
		}
		if step.Rejected && step.Verb == Do {
			b.WriteString(", " + s.Rejection())
		}
		if step.Seed != DefaultSeed(i) && !s.IsForNodes() {
			fmt.Fprintf(&b, ", seed %d", step.Seed)
		}
		b.WriteByte('\n')
	}
	if results := s.formatSettings(true); results != "" {
		b.WriteString("\n" + results)
	}
	return b.Bytes()
}

func (s *Scenario) formatSettings(results bool) (text string) {
	for i := range settings {
		if k := &settings[i]; k.result == results && k.suits(s) {
			for _, line := range k.lines(s) {
				text += k.key + " " + line + "\n"
			}
		}
	}
	return text
}

// String returns the step as it is written, without its effects and its seed.
func (s Step) String() string {
	cue := "at " + formatDuration(s.At)
	switch {
	case s.AtOnce:
		return s.Action.String()
	case s.When.Window():
		cue = fmt.Sprintf("from %s to %s when %v", formatDuration(s.At), formatDuration(s.When.Until), s.When)
	case s.When != nil:
		cue = "when " + s.When.String()
	case s.Relative:
		cue = "after " + formatDuration(s.At)
	}
	action := s.Action.String()
	if s.Outage {
		action += ", outage"
	}
	if s.Delay != 0 {
		return fmt.Sprintf("%s: after %s, %s", cue, formatDuration(s.Delay), action)
	}
	return cue + ": " + action
}

// String returns the trigger as it is written after "when".
func (t Trigger) String() string {
	text := t.State.String()
	if t.Becomes {
		text = quote(t.Name) + " becomes " + quote(t.Value)
	}
	if t.On.Kind != None {
		text += " on " + t.On.String()
	}
	if t.Nth > 1 {
		text += ", " + ordinal(t.Nth) + " time"
	}
	return text
}

func ordinal(n int) string {
	if last := n % 10; 1 <= last && last <= 3 && n%100/10 != 1 {
		return fmt.Sprint(n, []string{"st", "nd", "rd"}[last-1])
	}
	return fmt.Sprint(n, "th")
}

// String returns the state as it is written.
func (s State) String() string {
	switch {
	case s.Kind == Rare:
		return "rare"
	case s.Kind == Aimed:
		return "aimed"
	case s.Kind == Code:
		return formatCode(s.Name)
	case s.Kind == Syscall && s.Value != "":
		return "syscall " + quote(s.Name) + " in " + formatCallers(s.Value)
	case s.Kind == Syscall:
		return "syscall " + quote(s.Name)
	case s.Kind == Func && s.Value != "":
		return "func " + quote(s.Name) + " after " + quoteStatement(s.Value)
	case s.Kind == Func:
		return "func " + quote(s.Name)
	case s.Value != "":
		return quote(s.Name) + " = " + quote(s.Value)
	}
	return quote(s.Name)
}

// String returns the target as it is written.
func (t Target) String() string {
	switch t.Kind {
	case Holder:
		return "whoever " + t.State.String()
	case Named: // before the loop: a range over a map draws a random number, also in a simulated harness
		return (*names)(&t.Names).String()
	}
	for word, kind := range targetWords {
		if kind == t.Kind {
			return word
		}
	}
	return ""
}

// String returns the action as it is written.
func (a Action) String() string {
	f := a.Verb.move()
	words := []string{f.Verb}
	if f.Name == fault.Operation || f.Name == fault.Callback {
		if words = append(words, quote(a.Name)); len(a.Args) > 0 {
			words = append(words, a.Args.String())
		}
		words = append(words, "on")
	}
	if a.Verb.IsLie() {
		words = append(words, a.Lie.words(a.Verb)...)
	}
	if a.Everything {
		words = append(words, "everything from")
	}
	if a.Every != "" {
		words = append(words, "every", quote(a.Every), "from")
	}
	if !f.Bare {
		words = append(words, a.Target.String())
	}
	if f.Link != "" {
		words = append(words, f.Link, a.Other.String())
	}
	if f.Named != "" && a.Name != "" {
		words = append(words, f.Named, quote(a.Name))
	}
	switch {
	case f.Unit == fault.Share:
		words = append(words, f.By, fmt.Sprintf("%.3g%%", float64(a.Loss)*100/256))
	case f.By != "" && (a.By != 0 || !f.Optional):
		words = append(words, f.By, formatDuration(a.By))
	}
	switch {
	case a.durationWord() == "" || a.For == Open:
	case a.For == Ever:
		words = append(words, a.durationWord(), "ever")
	default:
		words = append(words, a.durationWord(), formatDuration(a.For))
	}
	return strings.Join(words, " ") + a.losing() + a.onlyPacket() + a.Before.clause()
}

// onlyPacket returns the clause that says which packet is slow, or "".
func (a Action) onlyPacket() string {
	if a.Verb != Slow || a.Packet == 0 {
		return ""
	}
	return ", only " + ordinal(a.Packet) + " packet"
}

// losing returns the clause that says what a power cut loses, or "".
func (a Action) losing() string {
	switch {
	case a.Verb != PowerCut || a.Losing == "":
		return ""
	case a.LosingOf == "":
		return ", losing " + a.Losing
	}
	return ", losing " + a.Losing + " of " + quote(a.LosingOf)
}

// formatDuration keeps to ASCII, which every keyboard has.
func formatDuration(d time.Duration) string { return strings.Replace(d.String(), "µ", "u", 1) }

// IsValid reports whether the text of the scenario parses. An edit may leave a step that says "it" without the trigger
// that gives the word a meaning.
func (s *Scenario) IsValid() bool {
	_, err := Parse(s.Format())
	return err == nil
}
