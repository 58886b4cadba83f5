package repro

import (
	"regexp"
	"strings"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// CheckOf returns the name of the check that a run has failed, or "" if it has passed. Unlike a key, the name has
// no message, function or line. A failure without a check is named after its kind, such as "panic" or "hang".
func CheckOf(o wire.Outcome) string {
	switch {
	case o.Oracle == wire.ForbiddenCheck && o.Facts != nil:
		return ijon.ViolationKey(o.Oracle, o.Facts.Forbidden)
	case o.Oracle == wire.AgreeCheck: // the key includes the name that was passed to Env.Agree
		return o.Key
	case o.Oracle != "" || o.Fault == wire.Violated:
		return o.Oracle
	}
	return string(o.Fault)
}

// Expect makes a scenario expect the failure of a run.
func Expect(s *scenario.Scenario, o wire.Outcome) {
	s.Expect = Expectation(s, o.Key)
	s.Check = CheckOf(o)
}

// FailsCheck reports whether a run fails the check that a scenario expects to fail. Unlike [Expected], it stays
// true if an error is reworded or a function is renamed.
func FailsCheck(s *scenario.Scenario, o wire.Outcome) bool {
	switch {
	case o.Fault == wire.OK:
		return false
	case s.Check != "":
		return s.Check == CheckOf(o) || (s.Expect != "" && Expected(s, o))
	case Expected(s, o) || s.Names(CheckOf(o)): // without a line "check", the line "expect" may name the check
		return true
	}
	return ExpectsPanic(s) && isPanic(o)
}

var panicMessage = regexp.MustCompile(`^(panic\b|fatal error\b|runtime error\b)`)

// ExpectsPanic reports whether a scenario without a line "check" expects the key or the message of a panic.
func ExpectsPanic(s *scenario.Scenario) bool {
	return s.Check == "" && panicMessage.MatchString(s.Expect)
}

func isPanic(o wire.Outcome) bool {
	return panicMessage.MatchString(strings.TrimPrefix(o.Key, wire.ExitCheck+", "))
}
