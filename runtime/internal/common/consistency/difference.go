//go:build go1.27

package consistency

import "strings"

// FirstDifference returns the line of each text in which the two first differ. A long line is cut to the bytes around
// the difference. If one text only has further lines, the result is the first further line, and "" for the other text.
func FirstDifference(a, b string) (string, string) {
	const context = 60
	if further, ok := strings.CutPrefix(a, b+"\n"); ok && further != "" {
		a = further
		b = ""
	} else if further, ok := strings.CutPrefix(b, a+"\n"); ok && further != "" {
		b = further
		a = ""
	}
	at := 0
	for at < len(a) && at < len(b) && a[at] == b[at] {
		at++
	}
	lineStart := strings.LastIndexByte(a[:at], '\n') + 1
	from := max(lineStart, at-context)
	excerpt := func(text string) string {
		text = text[from:min(len(text), from+2*context)]
		if end := strings.IndexByte(text, '\n'); end >= 0 {
			text = text[:end+1]
		}
		return text
	}
	return excerpt(a), excerpt(b)
}
