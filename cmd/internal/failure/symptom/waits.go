package symptom

import (
	"fmt"
	"regexp"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// takesTooLong matches the errors of the user's checks and clients that say so.
var takesTooLong = regexp.MustCompile(`(?i)no answer|not answer|stuck|time[d ]*out|deadline|no progress|not ready`)

// Waits returns the sentences of a timeline on the goroutines that were stuck, and the position of the first.
// It returns none if the failure's message has them.
//
// A handler that serves a stream waits at a channel in every run. So only the waits for locks count, unless the
// failure is that something takes too long.
func (s Symptom) Waits(timeline []wire.Record) (sentences []string, first string) {
	if s.Chained && s.Deadlocked == nil {
		return nil, ""
	}
	all := s.Stalled || s.Deadlocked != nil || takesTooLong.MatchString(s.text)
	var end time.Duration
	for _, r := range timeline {
		end = max(end, r.At)
	}
	for _, r := range timeline {
		if r.Kind != wire.Remark || r.Name != wire.RemarkWaiters {
			continue
		}
		if s.Deadlocked != nil && end-r.At > time.Millisecond { // the cycle is that of the end
			continue
		}
		sentence := Bare(r)
		if end-r.At > time.Second { // such as a wait that a crash has ended
			sentence = fmt.Sprintf("earlier, at %.6f: %s", r.At.Seconds(), sentence)
		}
		if !slices.Contains(sentences, sentence) && (all || r.Locked) {
			if sentences == nil {
				first = r.Pos
			}
			sentences = append(sentences, sentence)
		}
	}
	return sentences, first
}
