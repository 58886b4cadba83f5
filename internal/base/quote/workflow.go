package quote

import (
	"strings"
	"unicode"
)

// Workflow returns s with an escape in each workflow command of GitHub Actions. The runner obeys
// a line that begins with :: after any white space, and one that has ##[ anywhere; a carriage
// return also ends a line. What package json has encoded keeps its meaning.
func Workflow(s string) string { return new(commands).escape(s) }

// A commands is what is known of the current line. Only the last character of a command's
// prefix is escaped, so that no text has to be held back.
type commands struct {
	begun  bool // the line has more than white space
	colon  bool // it has one colon besides
	hashes int  // at its end
}

func (c *commands) escape(s string) string {
	var b strings.Builder
	done := 0
	for i, r := range s {
		if r == ':' && c.colon || r == '[' && c.hashes >= 2 {
			b.WriteString(s[done:i])
			b.WriteString(escape(s[i : i+1]))
			done = i + 1
		}
		c.colon = r == ':' && !c.begun
		c.begun = r != '\n' && r != '\r' && (c.begun || !unicode.IsSpace(r))
		c.hashes++
		if r != '#' {
			c.hashes = 0
		}
	}
	if done == 0 {
		return s
	}
	return b.String() + s[done:]
}
