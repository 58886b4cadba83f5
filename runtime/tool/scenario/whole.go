//go:build go1.27

package scenario

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
)

// This file tells a whole scenario from one that is cut off, as by a full disk or an incomplete paste. Most prefixes of
// a scenario are valid scenarios too, and would pass because they lack a step.

// ijongo puts these comments around the scenarios that it saves. The first one precedes the version, so that no prefix
// of such a file is a valid scenario.
const (
	openingLine = `# Saved by ijongo. The file counts as cut off without its line "# end".`
	endLine     = "# end"
)

// FileText returns the content of a file for the result of [Scenario.Format]. Parse refuses it once it is cut off.
func FileText(formatted []byte) []byte {
	return slices.Concat([]byte(openingLine+"\n"), formatted, []byte(endLine+"\n"))
}

// BareText is the inverse of [FileText]. It returns any other text unchanged.
func BareText(text []byte) []byte {
	inner, opens := bytes.CutPrefix(text, []byte(openingLine+"\n"))
	inner, ends := bytes.CutSuffix(inner, []byte(endLine+"\n"))
	if opens && ends {
		return inner
	}
	return text
}

// hasLine reports whether one of some lines has a text, apart from the spaces around it.
func hasLine(lines []string, text string) bool {
	return slices.ContainsFunc(lines, func(line string) bool { return strings.TrimSpace(line) == text })
}

// cutOff returns the error for a text that ends too early. It has the position of the last line that is not empty.
func cutOff(lines []string, why string) *Error {
	last := len(lines) - 1
	for last > 0 && lines[last] == "" {
		last--
	}
	return Pos{last + 1, len(lines[last]) + 1}.Errorf("the scenario is cut off: %s (restore the file; if nothing is missing, add the line %q)", why, endLine)
}

var (
	// failureFile matches the names that a search gives to the scenarios of failures.
	failureFile = regexp.MustCompile(`-[0-9a-f]{8}(-\d+)?\.scenario$`)

	// partialHash matches a line "run" or "digest" that has fewer than the 16 digits which ijongo writes.
	partialHash = regexp.MustCompile(`^(run|digest) [0-9a-f]{1,15}$`)
)

// ParseFile is like [Parse], for the content of the file with a name. Earlier releases have not marked the end of their
// files, so it also refuses the scenario of a failure that shows other signs of being cut off.
func ParseFile(name string, text []byte) (*Scenario, error) {
	s, err := Parse(text)
	lines := splitLines(text)
	if err != nil || hasLine(lines, endLine) {
		return s, err
	}
	hasHeader := s.Test != "" && slices.ContainsFunc(lines, func(line string) bool { return strings.HasPrefix(line, "seed ") })
	switch hasResults := s.formatSettings(true) != ""; {
	case hasHeader && partialHash.MatchString(lines[len(lines)-1]):
		return nil, cutOff(lines, "it ends within a hash")
	case hasResults:
	case hasHeader && slices.ContainsFunc(s.Steps, Step.HasRecord):
		return nil, cutOff(lines, `its steps record the effects of a failing run, but no line such as "expect" follows them`)
	case (hasHeader || len(s.Steps) == 0) && failureFile.MatchString(name):
		return nil, cutOff(lines, `it has the name of a saved failure, but no line such as "expect"`)
	}
	return s, nil
}

// KnownIsOfSearch reports whether the scenario has a line "known" that a search has written, and not a person. Such
// a line lets a run go on to the expected failure, but it accepts no bug in a regression test.
func (s *Scenario) KnownIsOfSearch() bool {
	recordsFailure := s.Expect != "" && (s.Seeds > 0 || s.Run != 0 || s.Digest != 0)
	return s.Build.Known != "" && (s.isFramed || recordsFailure)
}
