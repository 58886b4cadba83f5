//go:build go1.27

package scenario

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A Choice gives a value to a setting of the harness, or to an argument of an operation.
type Choice struct {
	Pos         Pos
	Name, Value string
}

// Choices have different names.
type Choices []Choice

// Lookup returns the value of a name, and reports whether it has one.
func (all Choices) Lookup(name string) (value string, ok bool) {
	for _, c := range all {
		if c.Name == name {
			return c.Value, true
		}
	}
	return "", false
}

// Without returns a copy that lacks a name.
func (all Choices) Without(name string) Choices {
	return ordered.Filter(all, func(c Choice) bool { return c.Name != name })
}

// String returns the choices as the arguments of a step are written.
func (all Choices) String() string {
	return strings.Join(ordered.Map(all, func(c Choice) string { return c.format("=") }), " ")
}

func (c Choice) format(equals string) string { return quote(c.Name) + equals + quote(c.Value) }

// atChoice reports whether the next tokens are a name and =.
func (l *line) atChoice() bool {
	return l.atText() && len(l.tokens) > 1 && !l.tokens[1].quoted && l.tokens[1].text == "="
}

// choice reads NAME=VALUE, and adds it to a list.
func (l *line) choice(to *Choices, example string) {
	c := Choice{Pos: l.pos(), Name: l.text("a name", example)}
	if _, twice := to.Lookup(c.Name); twice {
		l.fail(c.Pos, "a second value for %s (keep one)", quote(shorten(c.Name)))
	}
	l.expect("=", example)
	switch {
	case l.atChoice():
		l.fail(l.pos(), `no value for %s (write "" for an empty one, and quote one that has =)`, quote(shorten(c.Name)))
	case l.atText() && l.tokens[0].text == "":
		l.tokens = l.tokens[1:]
	default:
		c.Value = l.text("a value", example)
	}
	*to = append(*to, c)
}
