package report

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// What a timeline has to be for its repetitions to be folded, in lines.
const (
	longTimeline = 200
	leastFolded  = 20
	keptContext  = 3 // before a line that is new
	endContext   = 20
)

// data matches what differs between two lines of one kind: words with digits, and quoted bytes.
var data = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|\w*\d\w*`)

// FoldRepetitions shortens a long timeline. A stretch of lines that repeat a pattern already seen twice since the
// last step, start or end of a machine becomes one line. The records are those of the timeline.
func FoldRepetitions(timeline []string, records []wire.Record) (folded []string) {
	if len(timeline) <= longTimeline {
		return timeline
	}
	resets := map[string]bool{} // the lines after which the same work may mean something else
	for _, r := range records {
		if r.Kind == wire.Injected || r.Kind == wire.Violation || r.Kind == wire.Lifecycle {
			first, _, _ := strings.Cut(r.String(), "\n")
			resets[first] = true
		}
	}
	seen, stretch := map[string]int{}, 0 // the repetitions before line i
	for i, line := range timeline {
		if resets[line] {
			clear(seen)
		}
		kind := withoutData(line)
		seen[kind]++
		if seen[kind] > 2 && i < len(timeline)-endContext {
			stretch++
			continue
		}
		if n := stretch - keptContext; n >= leastFolded {
			folded, stretch = append(folded, fmt.Sprintf("(%d lines like those above; -all prints them)", n)), keptContext
		}
		folded, stretch = append(folded, timeline[i-stretch:i+1]...), 0
	}
	return folded
}

// withoutData returns a line without its data. The machines stay, though their names may have digits.
func withoutData(line string) string {
	head, text, _ := strings.Cut(line, "| ")
	_, machines, _ := strings.Cut(head, " ")
	if text == "" {
		machines, text = "", line
	}
	return machines + data.ReplaceAllString(text, "")
}
