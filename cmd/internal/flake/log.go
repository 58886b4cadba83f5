package flake

import (
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A transcript is what package testing has printed with -test.v.
type transcript struct {
	complaints []complaint
	results    []Result
	running    []string // top-level tests without a result, in the order in which they last resumed
}

// A complaint is a line that a test has logged with its place. An error looks
// like any other line.
type complaint struct{ test, pos, text string }

// A Result is how a test or subtest has ended.
type Result struct {
	Test    string
	Outcome Outcome // Pass, Skip or Fail
}

var (
	logged   = regexp.MustCompile(`^ {4,}(\S+\.go:\d+): ?(.*)`)
	resumed  = regexp.MustCompile(`=== (?:RUN  |CONT |NAME ) (\S+)$`)
	finished = regexp.MustCompile(`--- (PASS|SKIP|FAIL): (\S+) \(`)
)

func transcribe(log string) (t transcript) {
	lines, test := strings.Split(log, "\n"), ""
	without := func(name string) []string {
		return slices.DeleteFunc(t.running, func(s string) bool { return s == name })
	}
	for i, line := range lines {
		if m := logged.FindStringSubmatch(line); m != nil {
			text := strings.TrimSpace(m[2])
			if text == "" {
				text = testified(lines[i+1:])
			}
			t.complaints = append(t.complaints, complaint{test, m[1], text})
		} else if m := resumed.FindStringSubmatch(line); m != nil {
			test = m[1]
			t.running = append(without(topLevel(test)), topLevel(test))
		} else if m := finished.FindStringSubmatch(line); m != nil {
			t.results = append(t.results, Result{m[2], Outcome(strings.ToLower(m[1]))})
			t.running = without(m[2])
		}
	}
	return t
}

func topLevel(test string) string {
	top, _, _ := strings.Cut(test, "/")
	return top
}

// usual is what a test also prints when it passes: places from which it logs, and the names
// of tests that it fails on purpose.
type usual map[string]bool

func (u usual) add(t transcript) {
	for _, c := range t.complaints {
		u[c.pos] = true
	}
	for _, r := range t.results {
		if r.Outcome == Fail {
			u[r.Test] = true
		}
	}
}

// failed returns the tests that have failed, but not through a subtest.
func (t transcript) failed(u usual) (names []string) {
	for _, r := range t.results {
		if r.Outcome == Fail && !u[r.Test] && !slices.Contains(names, r.Test) {
			names = slices.DeleteFunc(names, func(parent string) bool { return strings.HasPrefix(r.Test, parent+"/") })
			names = append(names, r.Test)
		}
	}
	return names
}

// reason returns the last complaint of a test that is not usual, or else its last one.
func (t transcript) reason(test string, u usual) (last complaint, ok bool) {
	for _, c := range slices.Backward(t.complaints) {
		switch {
		case c.test != test && c.test != "":
		case !u[c.pos]:
			return c, true
		case !ok:
			last, ok = c, true
		}
	}
	return last, ok
}

// testified is the message of an error that is logged as testify does, below
// its place:
//
//	x_test.go:7:
//	    	Error Trace:	/home/me/x_test.go:7
//	    	Error:      	Not equal:
//	    	            	expected: 1
func testified(lines []string) string {
	for i, line := range ordered.Head(lines, 20) {
		text, ok := strings.CutPrefix(strings.TrimSpace(line), "Error:")
		if !ok {
			continue
		}
		said := []string{strings.TrimSpace(text)}
		for _, more := range lines[i+1:] {
			more = strings.TrimSpace(more)
			if more == "" || strings.HasPrefix(more, "Test:") || strings.HasPrefix(more, "Messages:") || len(said) == 3 {
				break
			}
			said = append(said, more)
		}
		return strings.Join(said, " ")
	}
	if len(lines) > 0 {
		return strings.TrimSpace(lines[0])
	}
	return ""
}
