package cloud

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// An escape sequence is a character's code as a 32-bit number: __0x9__ stands for a tab.
const sequencePattern = `__0x([+-]?0*[0-7]?[[:xdigit:]]{1,7})__`

var (
	sequence        = regexp.MustCompile(sequencePattern)
	leadingSequence = regexp.MustCompile("^" + sequencePattern)
)

// escape returns the form in which S3 stores a key. It replaces control characters, which
// the XML of a listing cannot hold, and the slash of "../", which servers may resolve.
// Existing stores depend on this form.
func escape(key string) string {
	// Text that only looks like a sequence is escaped too. That depends on the
	// escaped form of the text after it, so the result grows from its end.
	var escaped string
	for i := len(key) - 1; i >= 0; i-- {
		literal := key[i:i+1] + escaped
		control := key[i] < ' '
		parent := strings.HasSuffix(key[:i+1], "../")
		if control || parent || leadingSequence.MatchString(literal) {
			escaped = fmt.Sprintf("__0x%x__%s", key[i], escaped)
		} else {
			escaped = literal
		}
	}
	return escaped
}

// unescape is the inverse of escape.
func unescape(stored string) string {
	return sequence.ReplaceAllStringFunc(stored, func(match string) string {
		digits := sequence.FindStringSubmatch(match)[1]
		code, _ := strconv.ParseInt(digits, 16, 32) // the pattern matches only valid numbers
		return string(rune(code))
	})
}
