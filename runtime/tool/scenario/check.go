//go:build go1.27

package scenario

import "strings"

// Names reports whether the scenario records a failure of the given check. The line "check" decides, if there is one.
// Otherwise the line "expect" has to begin with the check's name, as in "agreement: slot 3 differs".
func (s *Scenario) Names(check string) bool {
	if s.Check != "" {
		return s.Check == check
	}
	return s.Expect == check || strings.HasPrefix(s.Expect, check+", ") || strings.HasPrefix(s.Expect, check+": ")
}

// Expects is like [Scenario.Names], but the line "expect" may also be a part of the name.
func (s *Scenario) Expects(check string) bool {
	return s.Names(check) || s.Check == "" && s.Expect != "" && strings.Contains(check, s.Expect)
}
