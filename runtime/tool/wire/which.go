//go:build go1.27

package wire

import (
	"regexp"
	"strings"
)

// Which selects the failures that count, by regular expressions on their text. The
// search sets the others aside.
type Which struct {
	Known  string `json:",omitempty"` // not those that match
	Sought string `json:",omitempty"` // only those that match

	// A worker reports one failing run of each key, but also those that contain the text Apart, or
	// with AllApart every one. Its caller then tells several bugs of one key apart.
	Apart    string `json:",omitempty"`
	AllApart bool   `json:",omitempty"`

	// KnownCauses says that the caller accepts some of the failures that a worker reports, by their cause.
	KnownCauses bool `json:",omitempty"`
}

// Settles reports whether a failure that counts is sure to fail its search, and the caller has not asked
// for others like it by Apart.
func (w Which) Settles(text string) bool { return !w.KnownCauses && !w.asksFor(text) }

func (w Which) asksFor(text string) bool { return w.Apart != "" && strings.Contains(text, w.Apart) }

// Repeats reports whether a worker reports a failure even if it has reported its key.
func (w Which) Repeats(text string) bool { return w.AllApart || w.asksFor(text) }

// Selects returns a function that reports whether a failure counts. The patterns match its text
// with either of its keys, or the line that a timeline has for it.
func (w Which) Selects() (func(*Outcome) bool, error) {
	class, err := w.Classes()
	if err != nil {
		return nil, err
	}
	return func(o *Outcome) bool { return class(o) == "" }, nil
}

// Classes returns a function that says why a failure does not count, or returns "" if it does.
func (w Which) Classes() (func(*Outcome) Class, error) {
	known, err := regexp.Compile(w.Known)
	if err != nil {
		return nil, err
	}
	sought, err := regexp.Compile(w.Sought)
	if err != nil {
		return nil, err
	}
	return func(o *Outcome) Class {
		switch {
		case w.Known != "" && o.own().matches(known):
			return Known
		case !o.matches(sought) && (o.Key == "" || sought.FindString(o.Key) != o.Key): // a whole key is sought too
			return Unsought
		}
		return ""
	}, nil
}

// logLine begins a message of a test.
var logLine = regexp.MustCompile(`(?m)^\s*[^\s:]+\.go:\d+: `)

// own returns the outcome with only that text which says how it has failed. A word of a known bug in the
// stack of a panic, or in what a test has logged before it ends, would otherwise accept another bug.
func (o *Outcome) own() *Outcome {
	text := o.Text
	switch {
	case strings.HasPrefix(strings.TrimPrefix(text, violatedPrefix+o.Key+"\n"), "panic: "):
		text, _, _ = strings.Cut(text, "\n\n")
	case strings.HasPrefix(o.Key, "failed ") && strings.HasSuffix(o.Key, ")") && !strings.Contains(text, "[rapid]"): // by Fatal
		if lines := logLine.FindAllStringIndex(text, -1); len(lines) > 0 {
			text = text[lines[len(lines)-1][0]:]
		}
	default:
		return o
	}
	return &Outcome{Key: o.Key, Check: o.Check, Facts: o.Facts, Text: text + "\n" + o.Key}
}

func (o *Outcome) matches(pattern *regexp.Regexp) bool {
	if pattern.MatchString(o.Text) {
		return true
	}
	for _, line := range o.timelineForms() {
		if pattern.MatchString(line) || pattern.MatchString(violatedPrefix+line) {
			return true
		}
	}
	return false
}

const violatedPrefix = "violated: "

// timelineForms returns the ways in which timelines and reports name a violation after violatedPrefix: by its key,
// or as "CHECK: MESSAGE". Its text, in contrast, has the message below the key.
func (o *Outcome) timelineForms() []string {
	title := violatedPrefix + o.Key + "\n"
	if !strings.HasPrefix(o.Text, title) {
		return nil
	}
	message := strings.TrimSuffix(o.Text[len(title):], "\n")
	message = strings.TrimPrefix(message, o.Check+": ") // the text of a cluster repeats the check
	forms := []string{o.Key, o.Key + ": " + message}
	if o.Check != "" && o.Check != o.Key { // a cluster leaves the state out
		forms = append(forms, o.Check+": "+message)
	}
	if f := o.Facts; f != nil && f.Panicked {
		forms = append(forms, o.Check+": "+f.Machine+" panics"+strings.TrimPrefix(o.Text, f.Lead))
	}
	return forms
}
