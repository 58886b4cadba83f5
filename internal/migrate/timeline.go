package migrate

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

var oldRecordsFormat = formatField(`1\b`)

// Records converts the file timeline.json to format 2, which adds the kinds of record that nodes have.
func Records(text []byte) []byte { return setFormat(text, oldRecordsFormat, "2") }

// The lines of timelines that were stored without records.
var (
	clusterLine = regexp.MustCompile(`^([0-9]+\.[0-9]{6}) (?:([\w-]+?)(?:->([\w-]+))?\| |end of run )(.*)`)
	injection   = regexp.MustCompile(`^(?:step|event) ([0-9]+): (.*)`)

	stepLine    = regexp.MustCompile(`^ {0,3}([0-9]+) > (.*)`)
	messageLine = regexp.MustCompile(`^(lost )?(\w+)->(\w+) (.*)`)
	nodeLine    = regexp.MustCompile(`^node (\w+)(:?) (.*)`)
)

const (
	annotationMark = "    ijon "
	violationMark  = "violated: "
)

// Timeline returns the records for a timeline of a cluster or of nodes that was stored only as text. It returns nil for
// a timeline of bytes, which is text in the current format too.
func Timeline(lines []string) (records []wire.Record) {
	var recordOf func(line string) wire.Record
	switch {
	case slices.ContainsFunc(lines, clusterLine.MatchString):
		recordOf = clusterRecord
	case slices.ContainsFunc(lines, stepLine.MatchString):
		recordOf = nodesRecord
	default:
		return nil
	}
	for _, line := range lines {
		if rest, ok := strings.CutPrefix(line, wire.Continued); ok && len(records) > 0 {
			records[len(records)-1].Text += "\n" + rest
		} else {
			records = append(records, recordOf(line))
		}
	}
	return records
}

func clusterRecord(line string) wire.Record {
	m := clusterLine.FindStringSubmatch(line)
	if m == nil {
		return wire.Record{Kind: wire.Unlabeled, Text: line}
	}
	r := wire.Record{Kind: wire.Printed, Machine: m[2], To: m[3], Text: m[4]}
	r.At, _ = time.ParseDuration(m[1] + "s") // 0 if it is out of range
	switch step := injection.FindStringSubmatch(r.Text); {
	case r.Machine == "":
		r.Kind = wire.End
	case r.To != "":
		r.Kind = wire.Packet
	case step != nil && r.Machine == "harness":
		r.Kind, r.Text = wire.Injected, step[2]
		r.Step, _ = strconv.Atoi(step[1])
	case strings.HasPrefix(r.Text, annotationMark):
		r.Kind = wire.Annotation
	case strings.HasPrefix(r.Text, violationMark):
		r.Kind, r.Text = wire.Violation, r.Text[len(violationMark):]
	}
	return r
}

func nodesRecord(line string) wire.Record {
	if m := stepLine.FindStringSubmatch(line); m != nil {
		step, _ := strconv.Atoi(m[1])
		return wire.Record{Kind: stepKind(m[2]), Step: step, Text: m[2]}
	}
	if strings.HasPrefix(line, annotationMark) {
		return wire.Record{Kind: wire.Annotation, Text: line}
	}
	line = strings.TrimSpace(line)
	if text, ok := strings.CutPrefix(line, violationMark); ok {
		return wire.Record{Kind: wire.Violation, Text: text}
	}
	if m := messageLine.FindStringSubmatch(line); m != nil {
		r := wire.Record{Kind: wire.MessageArrived, Machine: m[2], To: m[3], Text: m[4]}
		if m[1] != "" {
			r.Kind = wire.MessageLost
		}
		return r
	}
	if m := nodeLine.FindStringSubmatch(line); m != nil {
		r := wire.Record{Kind: wire.NodeAction, Machine: m[1], Text: m[3]}
		if m[2] != "" {
			r.Kind = wire.NodeState
		} else if strings.HasPrefix(r.Text, "reaches ") {
			r.Kind = wire.TriggerReached
		}
		return r
	}
	return wire.Record{Kind: wire.FaultExpired, Text: line} // the kind for a line of no node
}

// stepKind tells the cue of a step from its action.
func stepKind(text string) wire.RecordKind {
	switch first, _, _ := strings.Cut(text, " "); first {
	case "after", "when":
		return wire.StepCue
	case wire.Recovery:
		return wire.RecoveryPhase
	}
	return wire.StepAction
}
