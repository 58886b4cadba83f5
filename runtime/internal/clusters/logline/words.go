//go:build go1.27

package logline

import (
	"slices"
	"strings"
	"unicode"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// Words returns those of a line that have no digit, name no machine and repeat no earlier one. That
// is coarser than [Key] and cannot be shown, but is fast enough for every line of a run, and the
// same for lists of any length.
func Words(line string, names spec.Roster) string {
	var words []string
	for _, word := range strings.FieldsFunc(line, func(c rune) bool { return !unicode.IsLetter(c) && !unicode.IsDigit(c) }) {
		if len(words) < maxWords && !strings.ContainsAny(word, "0123456789") && !slices.Contains(names, word) && !slices.Contains(words, word) {
			words = append(words, word)
		}
	}
	return strings.Join(words, " ")
}

// maxWords leaves out most of a dump of data.
const maxWords = 24
