package flake

import (
	"fmt"
	"path"
	"regexp"
	"strings"
)

// An Outcome is how a run ended.
type Outcome string

const (
	Pass     Outcome = "pass"
	Skip     Outcome = "skip"
	Fail     Outcome = "fail"     // reported by the test
	Panic    Outcome = "panic"    // or a fatal error
	Race     Outcome = "race"     // found by the race detector
	Deadlock Outcome = "deadlock" // all goroutines are blocked and no timer is pending
	Timeout  Outcome = "timeout"  // in simulated time
	Leak     Outcome = "leak"     // goroutines outlive the test
	Killed   Outcome = "killed"   // it exceeded the real-time limit, or was killed from outside
)

// A Failure describes what is wrong with a run. Failures with equal Outcome and Pos
// are the same.
type Failure struct {
	Outcome Outcome
	Pos     string // file:line; empty if unknown
	Message string // one line
}

// Failed reports whether anything is wrong.
func (f Failure) Failed() bool { return f.Outcome != Pass && f.Outcome != Skip }

// Same reports whether two failures are the same one.
func (f Failure) Same(g Failure) bool { return f.Outcome == g.Outcome && f.Pos == g.Pos }

// String formats the failure on one line.
func (f Failure) String() string {
	text := f.Message
	if f.Outcome != Fail && !strings.HasPrefix(text, string(f.Outcome)) {
		text = strings.TrimSuffix(string(f.Outcome)+": "+text, ": ")
	}
	if f.Pos == "" {
		return text
	}
	return f.Pos + ": " + text
}

// judge says how a run ended, from its report, its exit code and its log.
func (b *Binary) judge(r *Run, p *process) Failure {
	code := p.state.ExitCode()
	panicked := lineWith(r.Log, "panic: ", "fatal error: ")
	switch {
	case p.killed:
		return Failure{Killed, b.blocked(r.Log), fmt.Sprintf("still running after %v of real time", b.Wall)}
	case r.Cause == "deadlock":
		return Failure{Deadlock, b.blocked(r.Log), "all goroutines are blocked and no timer is pending"}
	case r.Cause == "leaks":
		return b.leaked(r.Log)
	case r.Cause == "turns":
		return Failure{Killed, b.blocked(r.Log), fmt.Sprintf("still running after %d scheduling steps", r.Turns)}
	case code == 0 && strings.Contains(r.Log, "--- SKIP: "+r.Test+" ("):
		return Failure{Outcome: Skip}
	case code == 0:
		return Failure{Outcome: Pass}
	case strings.Contains(r.Log, "WARNING: DATA RACE\n"):
		return b.race(r.Log)
	case strings.HasPrefix(panicked, "panic: test timed out"):
		return Failure{Timeout, b.blocked(r.Log), strings.TrimPrefix(panicked, "panic: ")}
	case panicked != "":
		return Failure{Panic, b.blamed(r.Log), panicked}
	case code < 0:
		return Failure{Killed, "", p.state.String()}
	}
	if after := afterPass(r.Log); after != "" {
		return Failure{Outcome: Fail, Message: "after the tests: " + after}
	}
	f := Failure{Outcome: Fail, Message: p.state.String()}
	if said := complaints(r.Log); len(said) > 0 {
		f.Pos, f.Message = said[len(said)-1].pos, said[len(said)-1].text
	}
	return f
}

// afterPass is what is printed after tests that have passed, as by goleak: two lines of it.
func afterPass(log string) string {
	_, after, _ := strings.Cut(log, "\nPASS\n")
	lines := strings.Split(strings.TrimSpace(after), "\n")
	return strings.Join(lines[:min(len(lines), 2)], " ")
}

// lineWith is the first line that begins with one of these.
func lineWith(log string, begins ...string) string {
	for line := range strings.Lines(log) {
		for _, begin := range begins {
			if strings.HasPrefix(line, begin) {
				return strings.TrimSuffix(strings.TrimSpace(line), " [recovered, repanicked]")
			}
		}
	}
	return ""
}

// A complaint is a line that a test has logged with its place. An error looks
// like any other line.
type complaint struct{ pos, text string }

var logged = regexp.MustCompile(`^ {4,}(\S+\.go:\d+): ?(.*)`)

// complaints are the lines that a test has logged.
func complaints(log string) (list []complaint) {
	lines := strings.Split(log, "\n")
	for i, line := range lines {
		if m := logged.FindStringSubmatch(line); m != nil {
			text := strings.TrimSpace(m[2])
			if text == "" {
				text = testified(lines[i+1:])
			}
			list = append(list, complaint{m[1], text})
		}
	}
	return list
}

// testified is the message of an error that is logged as testify does, below
// its place:
//
//	x_test.go:7:
//	    	Error Trace:	/home/me/x_test.go:7
//	    	Error:      	Not equal:
//	    	            	expected: 1
func testified(lines []string) string {
	for i, line := range lines[:min(len(lines), 20)] {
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

// explainBy takes the last complaint that the test does not make when it
// passes for the reason of a failure. Tests also log what is usual.
func (f Failure) explainBy(log string, usual map[string]bool) Failure {
	said := complaints(log)
	for i := len(said) - 1; f.Outcome == Fail && f.Pos != "" && i >= 0; i-- {
		if !usual[said[i].pos] {
			return Failure{Fail, said[i].pos, said[i].text}
		}
	}
	return f
}

// race is what the race detector has found first.
func (b *Binary) race(log string) Failure {
	_, report, _ := strings.Cut(log, "WARNING: DATA RACE\n")
	report, _, _ = strings.Cut(report, "==================")
	var sides []Frame
	for part := range strings.SplitSeq(report, "\n\n") {
		if f, ok := b.own(frames(part)); ok && len(sides) < 2 {
			sides = append(sides, f)
		}
	}
	if len(sides) < 2 {
		return Failure{Race, "", "data race"}
	}
	return Failure{Race, path.Base(sides[0].Pos), fmt.Sprintf("%s, at the same time as %s", sides[0], sides[1])}
}
