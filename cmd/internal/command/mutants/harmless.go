package mutants

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/rewrite/mutant"
)

// HarmlessFile lists the mutants that are no bugs. It is relative to the package of the harness:
//
//	ijongo harmless 1
//	# a comment
//	replicate-9f3a2c11  only delays the next attempt
const HarmlessFile = "testdata/harmless.txt"

// HarmlessHeader is its first line.
const HarmlessHeader = "ijongo harmless 1"

// harmless are the lines of that file.
type harmless []mark

type mark struct{ name, pos string }

var (
	mutantName = regexp.MustCompile(`^[\pL\pN_]+-[0-9a-f]{8}$`)
	anyHeader  = regexp.MustCompile(`^ijongo harmless \d+$`)
)

// readHarmless returns no marks if the file does not exist.
func readHarmless(file string) (harmless, error) {
	data, err := textfile.Read(file, textfile.MaxSize)
	if err != nil {
		return nil, wholefile.IgnoreMissing(err)
	}
	return parseHarmless(quote.ShortPath(file), string(textfile.Decode(data)))
}

func parseHarmless(file, text string) (marks harmless, err error) {
	begun := false
	for i, line := range strings.Split(text, "\n") {
		words := strings.Fields(line)
		if len(words) == 0 || strings.HasPrefix(words[0], "#") {
			continue
		}
		pos := fmt.Sprintf("%s:%d:%d", file, i+1, strings.Index(line, words[0])+1)
		switch name, all := strings.TrimSuffix(words[0], ":"), strings.Join(words, " "); {
		case all == HarmlessHeader: // also where two files have been joined
			begun = true
		case anyHeader.MatchString(all):
			return nil, fmt.Errorf("%s: version %s, this ijongo reads 1 (upgrade ijongo)", pos, words[2])
		case !begun:
			return nil, fmt.Errorf("%s: the file does not say what it is (write as its first line: %s)", pos, HarmlessHeader)
		case !mutantName.MatchString(name):
			return nil, fmt.Errorf("%s: %q is not the name of a mutant (copy one from the report, such as compact-9f3a2c11)", pos, quote.Cut(name, 60))
		case strings.Trim(strings.Join(words[1:], ""), "#") == "":
			return nil, fmt.Errorf("%s: %s has no reason (write after its name why it is harmless)", pos, name)
		default:
			marks = append(marks, mark{name, pos})
		}
	}
	return marks, nil
}

func (h harmless) has(name string) bool {
	return slices.ContainsFunc(h, func(m mark) bool { return m.name == name })
}

// warnOfUnknown reports the marks of mutants that the build does not have. That is no error, since an edit of
// the servers should not break the job that scores their harness.
func (h harmless) warnOfUnknown(all []mutant.Mutant, logf func(string, ...any)) {
	for _, m := range h {
		if !slices.ContainsFunc(all, func(other mutant.Mutant) bool { return other.Name == m.name }) {
			logf("%s: this build has no mutant %s (if its code has changed, delete the line)", m.pos, m.name)
		}
	}
}
