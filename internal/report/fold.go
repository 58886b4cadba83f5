package report

import (
	"fmt"
	"regexp"
	"strings"
)

// What a timeline has to be for its repetitions to be folded, in lines.
const (
	longTimeline = 200
	leastFolded  = 20
	keptContext  = 3 // before a line that is new
	endContext   = 20
)

var (
	// landmark matches the lines after which the same work may mean something else.
	landmark = regexp.MustCompile(`^[\d.]+ harness\| ((step|event) \d+: |violated: |start |all faults are over|\S+ (is down|has ended))`)
	// data matches what differs between two lines of one kind: words with digits, and quoted bytes.
	data = regexp.MustCompile(`"(?:[^"\\]|\\.)*"|\w*\d\w*`)
)

// FoldRepetitions shortens a long timeline. A stretch of lines that repeat a pattern already seen twice since the
// last fault becomes one line.
func FoldRepetitions(timeline []string) (folded []string) {
	if len(timeline) <= longTimeline {
		return timeline
	}
	seen, stretch := map[string]int{}, 0 // the repetitions before line i
	for i, line := range timeline {
		if landmark.MatchString(line) {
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
