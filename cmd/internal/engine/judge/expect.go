package judge

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/scenario/rules"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// A scenario must not pass just because the check that it expects to fail has been deleted. The line "check" names
// that check, but a scenario that a person or an earlier release has written lacks the line. This file guesses from
// the line "expect" instead, which may hold the name of a check or any part of a message.

var (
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
func expectNeedsCheck(s *scenario.Scenario) bool {
	hasFailed := s.Run != 0 || s.Seeds > 0 // it has a line "run" or "fails"
	return hasFailed && !strings.HasPrefix(s.Expect, "out of memory")
}

// impliesCheck reports whether s expects a panic or a forbidden log line that one of the declared checks would report.
func impliesCheck(s *scenario.Scenario, declared []string) bool {
	if s.Check != "" && s.Check != wire.ForbiddenCheck { // that is the check of every forbidden text
		return false
	}
	return slices.ContainsFunc(declared, func(check string) bool {
		forbidden, isForbid := strings.CutPrefix(check, wire.ForbiddenCheck+", ")
		if !isForbid {
			return s.Check == "" && check == wire.ExitCheck && rules.ExpectsPanic(s)
		}
		return mayExpectForbidden(s, forbidden)
	})
}

// mayExpectForbidden reports whether s may expect the failure of a log line that contains the forbidden text.
func mayExpectForbidden(s *scenario.Scenario, forbidden string) bool {
	line, expectsKey := strings.CutPrefix(s.Expect, wire.ForbiddenCheck)
	if strings.Contains(line, forbidden) {
		return true
	}
	// The key of a failure has only a part of its log line, so it may lack a forbidden text such as "ERROR".
	keyMayOmitText := notInKey.MatchString(forbidden)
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
	for _, phrase := range phrasesOf(s.Expect) {
		if found, err := j.Code.HasMessage(ctx, phrase); !found || err != nil {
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
