package judge

import (
	"context"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/failure/repro"
	"github.com/ijongo/ijongo/internal/failure/symptom"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
	"github.com/ijongo/ijongo/runtime/scenario"
)

// A scenario that a person or an earlier release has written has no line "check". Its line "expect" may be the name
// of a check, or any part of a message.

var (
	// endsProcess matches the keys of the ways in which a process ends.
	endsProcess = regexp.MustCompile(`^(fatal error|runtime|exit|signal|SIG[A-Z]+|hang|out of memory)\b| at \S+\.\S+$`)

	// plainName matches a text that begins with plain words, and removable one whose check a correct setup may lack
	// without [StrictScenarios].
	plainName = regexp.MustCompile(`^[\pL' -]+($|[,:] )`)
	removable = regexp.MustCompile(`^(never |unreachable |panic\b|` + wire.ExitCheck + `)| anomaly\b`)

	// codeName matches a name from a stack or a view, such as go.etcd.io/bbolt or (*Log).Append.
	codeName = regexp.MustCompile(`^\S*[.(]\S*$`)

	// variable matches what separates the constant parts of a message: the marks between wrapped errors, quotes,
	// single letters, which may be machines, and words with a digit, a dot or a slash.
	variable = regexp.MustCompile(`[,:]( |$)|".*?"|(^| )\pL[,:]?( |$)|\S*[0-9./]\S*|\S*'( |$)`)

	// notInKey matches a forbidden text that the key of its line may lack, such as a level or a number.
	notInKey = regexp.MustCompile(`(?i)[^\pL ]|err|warn|fatal|panic|crit`)
)

// expectNeedsCheck is needsCheck for a scenario without a line "check".
func (j Judge) expectNeedsCheck(s *scenario.Scenario) bool {
	hasFailed := s.Run != 0 || s.Seeds > 0
	switch {
	case s.OfNodes:
		return !repro.ExpectsPanic(s) && !endsProcess.MatchString(s.Expect) && !strings.HasPrefix(s.Expect, string(wire.Failed)+" ")
	case !hasFailed, strings.HasPrefix(s.Expect, "out of memory"):
		return false
	case j.Has(StrictScenarios):
		return true
	case removable.MatchString(s.Expect):
		return false
	}
	return j.lacksAllChecks(s) || j.Has(StaleScenarios) && plainName.MatchString(s.Expect)
}

// impliesCheck reports whether a scenario expects a panic or a line that one of the declared checks would report.
func (j Judge) impliesCheck(s *scenario.Scenario, declared []string) bool {
	return s.Check == "" && slices.ContainsFunc(declared, func(check string) bool {
		text, isForbid := strings.CutPrefix(check, wire.ForbiddenCheck+", ")
		if !isForbid {
			return check == wire.ExitCheck && repro.ExpectsPanic(s)
		}
		line, isKey := strings.CutPrefix(s.Expect, wire.ForbiddenCheck)
		return strings.Contains(line, text) || isKey && (notInKey.MatchString(text) || !j.Has(StrictScenarios))
	})
}

// hasMessage reports whether the text that a scenario expects can be a part of a message. In doubt it can.
func (j Judge) hasMessage(ctx context.Context, s *scenario.Scenario) (bool, error) {
	if symptom.NamesOwnCheck(s.Expect) {
		return false, nil
	}
	if j.Code.HasMessage == nil || codeName.MatchString(s.Expect) {
		return true, nil
	}
	if !j.Has(StrictScenarios) {
		return j.Code.HasMessage(ctx, strings.TrimRight(plainName.FindString(s.Expect), ",: "), true)
	}
	for _, phrase := range phrasesOf(s.Expect) {
		if found, err := j.Code.HasMessage(ctx, phrase, false); !found || err != nil {
			return false, err
		}
	}
	return true, nil
}

// phrasesOf returns the parts of a message that are likely to be constant. A single word may be a value, so it
// counts only if there is nothing longer.
func phrasesOf(message string) []string {
	var phrases, words []string
	for _, part := range variable.Split(message, -1) {
		if part = strings.TrimSpace(part); strings.Contains(part, " ") {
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
