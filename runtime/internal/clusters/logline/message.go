//go:build go1.27

package logline

import (
	"encoding/json"
	"regexp"
	"strings"
	"unicode"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// A Message is a line that a machine has printed, with the indented lines that continue it.
type Message []string

// maxMessageLines bounds a message.
const maxMessageLines = 5

// Last finds the message that says why a program has ended. That is the last one,
// except for stack traces, usage texts, and routine lines such as those of a shutdown.
func Last(output string) (found Message) {
	lines := strings.Split(output, "\n")
	for end, i := len(lines), len(lines)-1; i >= 0; i-- {
		if line := lines[i]; Plain(line) == "" || line[0] == ' ' || line[0] == '\t' {
			continue
		}
		m := messageOf(lines[i:end])
		if end = i; m.isFrame() {
			continue
		}
		if !isRoutine(m[0]) {
			return m
		}
		if found == nil {
			found = m
		}
	}
	if found == nil { // some programs indent all that they print
		for i := len(lines) - 1; i >= 0 && found == nil; i-- {
			found = messageOf(lines[i : i+1])
		}
	}
	return found
}

func messageOf(lines []string) (m Message) {
	for _, line := range lines {
		if line = Plain(line); line != "" && len(m) < maxMessageLines && (m == nil || !isRoutine(line)) {
			m = append(m, line)
		}
	}
	return m
}

// isFrame reports whether a message is a part of a stack trace.
func (m Message) isFrame() bool {
	if _, ok := crash.ParseHeader(m[0]); ok {
		return true
	}
	return len(m) > 1 && hasPattern(`^\S+\.go:\d+( \+0x[0-9a-f]+)?$`, m[1]) && hasPattern(`^(created by .*|\S+|\S+\(.*\))$`, m[0])
}

// isRoutine knows the levels below a warning in the formats of slog, logrus, zap, zerolog,
// hclog and glog.
func isRoutine(line string) bool {
	const levels = `(INFO|INF|DEBUG|DBG|TRACE|TRC|NOTICE)`
	return line == MainReturns || hasPattern(`^Usage( of \S+)?:|^I\d{4} |^[^a-z]*\b`+levels+`\b|\[`+levels+`\]|\b`+levels+`: |(?i:level"?[=:]"?`+levels+`\b)`, line)
}

// Quote returns the message for the end of a report.
func (m Message) Quote(machine string) (text string) {
	for _, line := range m {
		text += "\n" + machine + "| " + line
	}
	return text
}

// Key returns what exits with this message are grouped by.
func (m Message) Key(names spec.Roster) string {
	if len(m) == 0 {
		return ""
	}
	if len(m) > 1 && strings.HasSuffix(m[0], ":") {
		return Key(m[0]+" "+m[1], names)
	}
	return Key(m[0], names)
}

// variableParts are those of a log line, with what stands for them in its key. The order matters.
var variableParts = []struct{ pattern, replacement string }{
	{`\b(time|ts|t|timestamp|caller|source)=("[^"]*"|\S+) ?`, ""},
	{`\b(Mon|Tue|Wed|Thu|Fri|Sat|Sun) |\b(Jan|Feb|Mar|Apr|May|Jun|Jul|Aug|Sep|Oct|Nov|Dec) +\d`, "0"},
	{`\b0x[0-9a-fA-F]+|\b[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}\b|\b[0-9a-fA-F]{8,}\b|\b[0-9a-f]*\d[0-9a-f]*\b`, "0"},
	{`\[[0-9a-f]*:[0-9a-f:]*\]`, "0"},                // IPv6
	{`-?\b(\d+(\.\d+)?(ns|µs|us|ms|s|m|h))+\b`, "0"}, // durations
	{`\d+([-+.,:/T]\d+)*Z?`, "0"},
	{`^([^a-zA-Z]*0\S*\s+)+`, ""}, // the time
	{`\s+`, " "},
	{`0`, "N"},
}

// maxKey bounds a key, in bytes.
const maxKey = 160

// Key returns a log line without what varies among occurrences of one message: its time,
// numbers, addresses, identifiers and the names of machines.
func Key(line string, names spec.Roster) string {
	line = fromJSON(Plain(line))
	for _, part := range variableParts {
		line = regexp.MustCompile(part.pattern).ReplaceAllString(line, part.replacement)
	}
	line = strings.TrimSpace(anonymize(line, names))
	if len(line) > maxKey { // the cause of a wrapped error is at its end
		line = strings.ToValidUTF8(line[:maxKey/2]+"..."+line[len(line)-maxKey/2:], "")
	}
	return line
}

// fromJSON returns the message and error of a structured line, or else the line.
func fromJSON(line string) string {
	var fields map[string]any
	if json.Unmarshal([]byte(line), &fields) != nil {
		return line
	}
	var parts []string
	for _, key := range []string{"msg", "message", "@message", "err", "error"} {
		if text, ok := fields[key].(string); ok {
			parts = append(parts, text)
		}
	}
	if len(parts) == 0 {
		return line
	}
	return strings.Join(parts, ": ")
}

// Plain returns a line without colors, control characters and outer spaces.
func Plain(line string) string {
	if strings.Contains(line, "\x1b[") {
		line = regexp.MustCompile(`\x1b\[[0-9;]*[a-zA-Z]`).ReplaceAllString(line, "")
	}
	return strings.TrimSpace(strings.Map(func(r rune) rune {
		if unicode.IsControl(r) {
			return ' '
		}
		return r
	}, line))
}

// hasPattern compiles its pattern on use. Every process of a run initializes this package, and
// few need a pattern.
func hasPattern(pattern, text string) bool { return regexp.MustCompile(pattern).MatchString(text) }

// MainReturns is what a machine prints when its main function returns.
const MainReturns = "main returns"

// Panic returns the report of a panic or fatal error in a text, or "".
func Panic(text string) string {
	if report := crash.Report(text); strings.HasPrefix(report, "panic: ") || strings.HasPrefix(report, "fatal error: ") || crash.InC(report) {
		return report
	}
	return ""
}
