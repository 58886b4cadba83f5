package scenario

import (
	"bytes"
	"fmt"
	"strings"
	"time"
)

// Format returns the text of the scenario, which Parse reads back.
func (s *Scenario) Format() []byte {
	var b bytes.Buffer
	fmt.Fprintf(&b, "%s %d\n", magic, Version)
	b.WriteString(s.formatSettings(false))
	if len(s.Steps) > 0 {
		b.WriteByte('\n')
	}
	for i := range s.Steps {
		step := &s.Steps[i]
		b.WriteString(step.String())
		if step.Seed != DefaultSeed(i) {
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
		if k := &settings[i]; k.result == results {
			for _, line := range k.lines(s) {
				text += k.key + " " + line + "\n"
			}
		}
	}
	return text
}

// String returns the step as it is written, without its seed.
func (s Step) String() string {
	cue := "at " + formatDuration(s.At)
	switch {
	case s.When.Window():
		cue = fmt.Sprintf("from %s to %s when %v", formatDuration(s.At), formatDuration(s.When.Until), s.When)
	case s.When != nil:
		cue = "when " + s.When.String()
	case s.Relative:
		cue = "after " + formatDuration(s.At)
	}
	if s.Delay != 0 {
		return fmt.Sprintf("%s: after %s, %v", cue, formatDuration(s.Delay), s.Action)
	}
	return fmt.Sprintf("%s: %v", cue, s.Action)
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
	case s.Kind == Syscall:
		return "syscall " + quote(s.Name)
	case s.Kind == Func && s.Value != "":
		return "func " + quote(s.Name) + " after " + quote(s.Value)
	case s.Kind == Func:
		return "func " + quote(s.Name)
	case s.Value != "":
		return quote(s.Name) + " = " + quote(s.Value)
	}
	return quote(s.Name)
}

// String returns the target as it is written.
func (t Target) String() string {
	for word, kind := range targetWords {
		if kind == t.Kind {
			return word
		}
	}
	if t.Kind == Holder {
		return "whoever " + t.State.String()
	}
	return (*names)(&t.Names).String()
}

// String returns the action as it is written.
func (a Action) String() string {
	f := &forms[a.Verb]
	words := []string{f.verb}
	if a.Verb == Do {
		words = append(words, quote(a.Name), "on")
	}
	if !f.bare {
		words = append(words, a.Target.String())
	}
	if f.link != "" {
		words = append(words, f.link, a.Other.String())
	}
	if f.named != "" && a.Name != "" {
		words = append(words, f.named, quote(a.Name))
	}
	switch {
	case a.Verb == Drop:
		words = append(words, f.by, fmt.Sprintf("%.3g%%", float64(a.Loss)*100/256))
	case f.by != "" && (a.By != 0 || !f.optional):
		words = append(words, f.by, formatDuration(a.By))
	}
	switch {
	case f.lasts == "" || a.For == Open:
	case a.For == Ever:
		words = append(words, f.lasts, "ever")
	default:
		words = append(words, f.lasts, formatDuration(a.For))
	}
	return strings.Join(words, " ")
}

// formatDuration keeps to ASCII, which every keyboard has.
func formatDuration(d time.Duration) string { return strings.Replace(d.String(), "µ", "u", 1) }
