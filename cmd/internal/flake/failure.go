package flake

import (
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/crash"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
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

// A Failure describes what is wrong with a run. Failures with equal Outcome, Pos and
// Test are the same.
type Failure struct {
	Outcome Outcome
	Pos     string // file:line; empty if unknown
	Message string // one line
	Test    string `json:",omitempty"` // the test, subtest or Ginkgo spec that has failed or panicked
	Path    string `json:",omitempty"` // Pos with its directory, if that is known
}

// failureAt returns a failure at a place in a stack.
func failureAt(o Outcome, path, message string) Failure {
	return Failure{Outcome: o, Pos: path[strings.LastIndexByte(path, '/')+1:], Message: message, Path: path}
}

// Failed reports whether anything is wrong.
func (f Failure) Failed() bool { return f.Outcome != Pass && f.Outcome != Skip }

// Same reports whether two failures are the same one.
func (f Failure) Same(g Failure) bool {
	return f.Outcome == g.Outcome && f.Pos == g.Pos && f.Test == g.Test
}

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
	code := p.status.ExitStatus()
	panicked := lineWith(r.Log, "panic: ", "fatal error: ")
	switch {
	case p.killed:
		return failureAt(Killed, b.blocked(r.Log), fmt.Sprintf("still running after %v of real time", b.Wall))
	case r.Cause == "deadlock":
		return failureAt(Deadlock, b.blocked(r.Log), "all goroutines are blocked and no timer is pending")
	case r.Cause == "leaks":
		return b.leaked(r.Log)
	case r.Cause == "turns":
		return failureAt(Killed, b.blocked(r.Log), fmt.Sprintf("still running after %d scheduling steps", r.Turns))
	case code == 0 && strings.Contains(r.Log, "--- SKIP: "+r.Test+" ("):
		return Failure{Outcome: Skip}
	case code == 0:
		return Failure{Outcome: Pass}
	case strings.Contains(r.Log, "WARNING: DATA RACE\n"):
		return b.race(r.Log)
	case strings.HasPrefix(panicked, "panic: test timed out"):
		return failureAt(Timeout, b.blocked(r.Log), strings.TrimPrefix(panicked, "panic: "))
	case panicked != "":
		f := failureAt(Panic, b.blamed(r.Log), panicked)
		if failed := transcribe(r.Log).failed(nil); len(failed) > 0 && strings.Contains(r.Log, " [recovered") {
			f.Test = failed[len(failed)-1] // package testing has caught it
		}
		return f
	case code < 0:
		return Failure{Outcome: Killed, Message: p.ending()}
	}
	if after := afterPass(r.Log); after != "" {
		return Failure{Outcome: Fail, Message: "after the tests: " + after}
	}
	return Failure{Outcome: Fail, Message: p.ending()}
}

// judgeBy finds the tests, subtests and specs that have failed in a run, each with its reason.
func (r *Run) judgeBy(u usual) {
	if r.Outcome != Fail {
		return
	}
	t, message := transcribe(r.Log), "no message"
	failed := t.failed(u)
	if len(failed) == 0 && len(t.running) > 0 {
		failed, message = t.running[len(t.running)-1:], r.Message // it has called os.Exit
	}
	var all []Failure
	for _, test := range failed {
		f := Failure{Outcome: Fail, Message: message, Test: test}
		c, logged := t.reason(test, u)
		if list := specs(r.Log, test); list != nil && (!logged || len(failed) == 1) {
			all = append(all, list...)
			continue
		}
		if logged {
			f.Pos, f.Message = c.pos, c.text
		}
		all = append(all, f)
	}
	if all != nil {
		r.Failure, r.all = all[0], all
	}
}

// firstError returns the first error of a top-level test, unless that is the failure of the run. If the test has
// ended in order, the errors of its other subtests are failures of their own.
func (r *Run) firstError(test string, u usual) *Failure {
	for _, e := range r.errors {
		switch {
		case topLevel(e.Test) != test, u[e.Test]:
		case r.Outcome == Fail && e.Test != r.Failure.Test && slices.ContainsFunc(r.all, func(f Failure) bool { return f.Test == e.Test }):
		case r.Outcome == Race && strings.HasPrefix(e.Pos, "testing.go:"): // it only says that there was a race
		case e.Pos == r.Pos && strings.HasPrefix(r.Message, e.Message):
			return nil
		default:
			return &e.Failure
		}
	}
	return nil
}

// fails reports whether f is among the failures of the run, and then makes it r.Failure.
func (r *Run) fails(f Failure) bool {
	i := slices.IndexFunc(r.all, f.Same)
	if i >= 0 {
		r.Failure = r.all[i]
	}
	return i >= 0
}

// afterPass is what is printed after tests that have passed, as by goleak: two lines of it.
func afterPass(log string) string {
	_, after, _ := strings.Cut(log, "\nPASS\n")
	lines := strings.Split(strings.TrimSpace(after), "\n")
	return strings.Join(ordered.Head(lines, 2), " ")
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

// race is what the race detector has found first, in a log that has a report.
func (b *Binary) race(log string) Failure {
	races, _ := crash.Races(log)
	var sides []Frame
	for part := range strings.SplitSeq(races[0].Text, "\n\n") {
		if f := b.own(frames(part)); f.Pos != "" && len(sides) < 2 {
			sides = append(sides, f)
		}
	}
	if len(sides) < 2 {
		return Failure{Outcome: Race, Message: "data race"}
	}
	return failureAt(Race, min(sides[0].Pos, sides[1].Pos), fmt.Sprintf("%s, at the same time as %s", sides[0], sides[1])) // whichever came first
}
