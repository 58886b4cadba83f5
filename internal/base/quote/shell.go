package quote

import (
	"fmt"
	"strings"
	"unicode"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Shell returns a command line that a POSIX shell splits into exactly these
// words. Words that need no quotes get none. A [Writer] leaves the result
// unchanged, so it can be printed and pasted.
func Shell(words ...string) string {
	return strings.Join(ordered.Map(words, shellWord), " ")
}

// Assignments is like [Shell] for the NAME=value words in front of a command,
// in which only the value may be quoted.
func Assignments(env ...string) string {
	quoted := make([]string, len(env))
	for i, assignment := range env {
		name, value, _ := strings.Cut(assignment, "=")
		quoted[i] = name + "=" + shellWord(value)
	}
	return strings.Join(quoted, " ")
}

func shellWord(s string) string {
	// Empty quotes interrupt what would be a workflow command. Only a quoted word can have one.
	word := strings.ReplaceAll(quoteWord(s), "##[", "##''[")
	if strings.Contains(word, "\n") {
		word = strings.ReplaceAll(word, "::", ":'':")
	}
	return word
}

func quoteWord(s string) string {
	if s == "" {
		return "''"
	}
	if s[0] != '=' && !strings.ContainsFunc(s, special) { // zsh expands =word
		return s
	}
	var b strings.Builder
	for s != "" {
		at, size := indexControl(s)
		if at > 0 {
			b.WriteString("'" + strings.ReplaceAll(s[:at], "'", `'\''`) + "'")
		}
		if size > 0 { // not $'…', which dash lacks
			b.WriteString(`"$(printf '`)
			for _, c := range []byte(s[at : at+size]) {
				fmt.Fprintf(&b, `\%03o`, c)
			}
			b.WriteString(`')"`)
		}
		s = s[at+size:]
	}
	return b.String()
}

// special reports whether a shell may treat r as other than part of a word.
func special(r rune) bool {
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("_./:=@%+,-", r)
}
