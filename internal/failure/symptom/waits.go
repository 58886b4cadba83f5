package symptom

import (
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

var takesTooLong = regexp.MustCompile(`(?i)no answer|not answer|stuck|time[d ]*out|deadline|has not (returned|exited)|no progress|not ready`)

// Waits returns the sentences of a timeline on the goroutines that were stuck at its end, each after those for
// which it waits, and the position of the first. It returns none if the failure's message has them.
//
// A handler that serves a stream waits at a channel in every run. So only the waits for locks count, unless the
// failure is that something takes too long.
func Waits(timeline []wire.Record, message string) (sentences []string, first string) {
	if strings.Contains(message, "\ngoroutine A ") {
		return nil, ""
	}
	for _, r := range timeline {
		if r.Kind != wire.Remark || r.Name != wire.RemarkWaiters {
			continue
		}
		sentence := strings.TrimSuffix(strings.TrimPrefix(r.Text, "("), ")")
		if !slices.Contains(sentences, sentence) && (takesTooLong.MatchString(message) || r.Locked) {
			if sentences == nil {
				first = r.Pos
			}
			sentences = append(sentences, sentence)
		}
	}
	return sentences, first
}
