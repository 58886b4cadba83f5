//go:build go1.27

package timeline

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/waits"
)

// FollowWaits returns the output of a run with one record on the stuck goroutines in place of the last
// examinations of its servers. It also returns the machines whose requests wait for each other in a cycle.
func FollowWaits(output []byte, names spec.Roster) (followed []byte, deadlocked []string) {
	texts, last := make([]string, len(names)), abi.Record{}
	Frames(output, func(text string) { followed = append(followed, text...) }, func(r *abi.Record, name, text string) {
		if r.Kind == control.RecordExamined {
			texts[r.Machine], last = text, *r
		} else {
			followed = appendRecord(followed, *r, name, text)
		}
	})
	if last.Kind == 0 {
		return output, nil
	}
	chain := waits.Across(time.Duration(last.At), names, texts)
	positions, sentences := chain.Lines(names...)
	last.Kind = control.RecordWaiters
	return appendRecord(followed, last, positions, sentences), chain.Deadlocked
}
