//go:build go1.27

package rules

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Expected reports whether a run has the failure that a scenario expects. A scenario that names no failure
// expects any.
func Expected(s *scenario.Scenario, o wire.Outcome) bool {
	return o.Ending != wire.OK && (strings.Contains(o.Key, s.Expect) || strings.Contains(o.Text, s.Expect) || strings.Contains(o.FormerText(), s.Expect))
}

// FailsCheck reports whether a run fails the check that a scenario expects to fail. Unlike [Expected], it stays
// true if an error is reworded or a function is renamed.
func FailsCheck(s *scenario.Scenario, o wire.Outcome) bool {
	switch {
	case o.Ending == wire.OK:
		return false
	case s.Check != "":
		return s.Check == CheckOf(o) || (s.Expect != "" && Expected(s, o))
	case Expected(s, o) || s.Names(CheckOf(o)): // without a line "check", the line "expect" may name the check
		return true
	}
	return ExpectsPanic(s) && isPanic(o)
}

// CheckOf returns the name of the check that a run has failed, or "" if it has passed. Unlike a key, the name has
// no message, function or line. A failure without a check is named after its kind, such as "panic" or "hang".
func CheckOf(o wire.Outcome) string {
	switch {
	case o.Check == wire.ForbiddenCheck && o.Facts != nil:
		return probe.ViolationKey(o.Check, o.Facts.Forbidden)
	case o.Check == wire.AgreeCheck: // the key includes the name that was passed to Env.Agree
		return o.Key
	case o.Check != "" || o.Ending == wire.Violated:
		return o.Check
	}
	return string(o.Ending)
}

var (
	panicMessage = regexp.MustCompile(`^(panic\b|fatal error\b|runtime error\b)`)

	// endsProcess matches the key of a failure that ends the process, such as "fatal error" or "SIGSEGV".
	endsProcess = regexp.MustCompile(`^(fatal error|runtime|exit|signal|SIG[A-Z]+|hang|out of memory)\b| at \S+\.\S+$`)
)

// ExpectsPanic reports whether a scenario without a line "check" expects the key or the message of a panic.
func ExpectsPanic(s *scenario.Scenario) bool {
	return s.Check == "" && panicMessage.MatchString(s.Expect)
}

func isPanic(o wire.Outcome) bool {
	return panicMessage.MatchString(strings.TrimPrefix(o.Key, wire.ExitCheck+", "))
}

// uncheckedEndings fail a run of any harness.
var uncheckedEndings = []wire.Ending{wire.Failed, wire.Panic, wire.Crash, wire.Exit, wire.Hang, wire.Memory}

// NeedsCheck reports whether only a check of the harness can report the failure that a scenario expects. Its pass then
// proves nothing once that check is gone. Without a line "check", the line "expect" has to tell. A node can panic, end
// the process or fail the test without any check, but in a cluster it takes a check to notice that a server has ended.
func NeedsCheck(s *scenario.Scenario) bool {
	name := cmp.Or(s.Check, s.Expect)
	if name == "" || slices.Contains(uncheckedEndings, wire.Ending(name)) {
		return false
	}
	isTestFailure := strings.HasPrefix(name, string(wire.Failed)+" ")
	endsAnyRun := ExpectsPanic(s) || endsProcess.MatchString(name) || isTestFailure
	return s.Check != "" || !s.IsForNodes() || !endsAnyRun
}
