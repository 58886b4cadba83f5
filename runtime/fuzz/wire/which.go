package wire

import (
	"regexp"
	"strings"
)

// Which selects the failures that count, by regular expressions on their text. The
// search ignores the others.
type Which struct {
	Known  string `json:",omitempty"` // not those that match
	Sought string `json:",omitempty"` // only those that match

	// Apart is a text, and no expression. A worker reports one failure of each key. With Apart it
	// reports two: one that contains the text, and one that does not. It is for measurements.
	Apart string `json:",omitempty"`
}

// Kind returns what a worker reports one failure of.
func (w Which) Kind(o *Outcome) string {
	if w.Apart != "" && strings.Contains(o.Text, w.Apart) {
		return o.Key + "\x00" + w.Apart
	}
	return o.Key
}

// Counts returns a function that reports whether a failure with a text counts.
func (w Which) Counts() (func(text string) bool, error) {
	known, err := regexp.Compile(w.Known)
	if err != nil {
		return nil, err
	}
	sought, err := regexp.Compile(w.Sought)
	if err != nil {
		return nil, err
	}
	return func(text string) bool {
		return (w.Known == "" || !known.MatchString(text)) && sought.MatchString(text)
	}, nil
}
