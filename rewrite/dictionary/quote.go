package dictionary

import (
	"fmt"
	"strings"
)

// Escaped returns the words in printable ASCII, as they stand between the quotes of a
// dictionary of AFL.
func (d *Dictionary) Escaped() []string {
	list := make([]string, len(d.Words))
	for i, word := range d.Words {
		var b strings.Builder
		for _, c := range []byte(word) {
			switch {
			case c == '\\' || c == '"':
				b.Write([]byte{'\\', c})
			case ' ' <= c && c <= '~':
				b.WriteByte(c)
			default:
				fmt.Fprintf(&b, `\x%02x`, c)
			}
		}
		list[i] = b.String()
	}
	return list
}
