package judge

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
	"github.com/ijongo/ijongo/runtime/scenario/rules"
)

// A scenario must not pass just because the check that it expects to fail has been deleted. The line "check" names
// that check, but a scenario that a person or an earlier release has written lacks the line. This file guesses from
// the line "expect" instead, which may hold the name of a check or any part of a message.

var (
	// plainName matches the words at the start of a text, such as "lost write: " in "lost write: key 7".
	plainName = regexp.MustCompile(`^[\pL' -]+($|[,:] )`)

	// optionalCheck matches the failures whose checks a harness may drop, unless it has [StrictScenarios].
	optionalCheck = regexp.MustCompile(`^(never |unreachable |panic\b|` + wire.ExitCheck + `)| anomaly\b`)

	// codeName matches a name from a stack or a view, such as go.etcd.io/bbolt or (*Log).Append.
	codeName = regexp.MustCompile(`^\S*[.(]\S*$`)

	// variablePart matches what separates the constant parts of a message: the marks between wrapped errors, quotes,
	// single letters, which may be machines, and words with a digit, a dot or a slash.
	variablePart = regexp.MustCompile(`[,:]( |$)|".*?"|(^| )\pL[,:]?( |$)|\S*[0-9./]\S*|\S*'( |$)`)

	// notInKey matches the parts of a log line that the key of its failure may omit, such as a level or a number.
	notInKey = regexp.MustCompile(`(?i)[^\pL ]|err|warn|fatal|panic|crit`)
)

// expectNeedsCheck reports whether the scenario of a cluster may pass only while the harness still has the check in
// its line "expect".
func (j Judge) expectNeedsCheck(s *scenario.Scenario) bool {
	hasFailed := s.Run != 0 || s.Seeds > 0 // it has a line "run" or "fails"
	if !hasFailed || strings.HasPrefix(s.Expect, "out of memory") {
		return false
	}
	if j.Has(StrictScenarios) {
		return true
	}
	// A harness that requires an earlier runtime keeps the laxer rules of that runtime.
	if optionalCheck.MatchString(s.Expect) {
		return false
	}
	mayNameCheck := j.Has(StaleScenarios) && plainName.MatchString(s.Expect)
	return j.lacksAllChecks(s) || mayNameCheck
}

// impliesCheck reports whether s expects a panic or a forbidden log line that one of the declared checks would report.
func (j Judge) impliesCheck(s *scenario.Scenario, declared []string) bool {
	if s.Check != "" {
		return false
	}
	return slices.ContainsFunc(declared, func(check string) bool {
		forbidden, isForbid := strings.CutPrefix(check, wire.ForbiddenCheck+", ")
		if !isForbid {
			return check == wire.ExitCheck && rules.ExpectsPanic(s)
		}
		return j.mayExpectForbidden(s, forbidden)
	})
}

// mayExpectForbidden reports whether s may expect the failure of a log line that contains the forbidden text.
func (j Judge) mayExpectForbidden(s *scenario.Scenario, forbidden string) bool {
	line, expectsKey := strings.CutPrefix(s.Expect, wire.ForbiddenCheck)
	if strings.Contains(line, forbidden) {
		return true
	}
	// The key of a failure has only a part of its log line, so it may lack a forbidden text such as "ERROR".
	keyMayOmitText := notInKey.MatchString(forbidden) || !j.Has(StrictScenarios)
	return expectsKey && keyMayOmitText
}

// hasMessage reports whether the code can still fail with a message that contains the text that s expects. It returns
// true if that cannot be decided.
func (j Judge) hasMessage(ctx context.Context, s *scenario.Scenario) (bool, error) {
	if symptom.NamesOwnCheck(s.Expect) { // the text names a check, and is no message
		return false, nil
	}
	if j.Code.HasMessage == nil || codeName.MatchString(s.Expect) {
		return true, nil
	}
	anyString := !j.Has(StrictScenarios) // any string literal counts, and not only a message
	if anyString {
		firstWords := strings.TrimRight(plainName.FindString(s.Expect), ",: ")
		return j.Code.HasMessage(ctx, firstWords, anyString)
	}
	for _, phrase := range phrasesOf(s.Expect) {
		if found, err := j.Code.HasMessage(ctx, phrase, anyString); !found || err != nil {
			return false, err
		}
	}
	return true, nil
}

// phrasesOf returns the parts of a message that are likely to be constant. A single word may be a value, so it
// counts only if there is nothing longer.
func phrasesOf(message string) []string {
	var phrases, words []string
	for _, part := range variablePart.Split(message, -1) {
		part = strings.TrimSpace(part)
		if strings.Contains(part, " ") {
			phrases = append(phrases, part)
		} else if part != "" {
			words = append(words, part)
		}
	}
	switch {
	case len(phrases) > 0:
		return phrases
	case len(words) > 0:
		return words
	}
	return []string{message}
}
