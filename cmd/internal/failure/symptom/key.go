package symptom

import (
	"regexp"
	"strings"
)

// eventLead matches what package sim writes before the key of a violation.
var eventLead = regexp.MustCompile(`(?m)^(?:\S+\.go:[0-9]+: )?event [0-9]+: `)

// annotationPos matches the position that follows the key of a violated annotation.
var annotationPos = regexp.MustCompile(`^ \((.*?:[0-9]+)\)`)

// loneCall matches a stack of one call, which only repeats the position of an annotation.
var loneCall = regexp.MustCompile(`\ngoroutine N \[running\]:\n.*\n\t.*\n*$`)

// WithoutKey removes the key from the text of a failure, because a report has already printed the key as its
// title. It knows the texts of package nodes, of package sim, and of a violated annotation, in that order.
func WithoutKey(key, text string) string {
	text = strings.TrimPrefix(text, "violated: "+key+"\n")
	if at := eventLead.FindStringIndex(text); at != nil {
		if detail, ok := strings.CutPrefix(text[at[1]:], key+":"); ok {
			return text[:at[1]] + strings.TrimPrefix(detail, " ")
		}
	}
	if rest, ok := strings.CutPrefix(text, "panic: ijon: violated: "+key); ok {
		rest = loneCall.ReplaceAllString(rest, "")
		return "violated" + annotationPos.ReplaceAllString(rest, " at $1")
	}
	return text
}
