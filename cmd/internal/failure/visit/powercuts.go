package visit

import (
	"path"
	"slices"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// mostLastCalls is how many disk calls before a crash are worth moving it to.
const mostLastCalls = 3

// LostFiles returns the names of the files that a power cut at some time has harmed. A machine that was down reports
// that only when it starts.
func (l *Log) LostFiles(s scenario.Step, acts time.Duration) (names []string) {
	victim := l.Victim(s, acts)
	for _, cut := range l.cuts {
		if cut[0].At < acts-Reaction || victim != "" && cut[0].Machine != victim {
			continue
		}
		for _, r := range cut {
			if name := path.Base(r.File); r.Name != wire.DiskLast && r.File != "" && !slices.Contains(names, name) && !strings.Contains(name, "*") {
				names = append(names, name)
			}
		}
		if victim != "" {
			break
		}
	}
	return names
}

// LastCalls returns the last few different disk calls of a machine before its crash, the latest first. A census stops
// recording a frequent call, so their order comes from the last time that it has recorded the final one.
func (l *Log) LastCalls(machine string, acts time.Duration) (anchors []Anchor) {
	var calls []wire.Record
	for _, r := range slices.Backward(l.finalCalls) {
		if r.Machine == machine && r.At <= acts {
			r.Kind = wire.Called
			calls = append(calls, r)
			break
		}
	}
	found := false
	for _, r := range slices.Backward(l.Visits) {
		if r.Kind != wire.Called || r.Text == "" || r.Machine != machine || r.At > acts || len(calls) == mostLastCalls {
			continue
		}
		if slices.ContainsFunc(calls, func(c wire.Record) bool { return placeOf(c) == placeOf(r) }) {
			found = true
		} else if found {
			calls = append(calls, r)
		}
	}
	for _, call := range calls {
		anchors = append(anchors, Anchor{Record: call, log: l, Acts: acts})
	}
	return anchors
}
