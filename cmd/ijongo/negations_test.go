package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// negatedPhrase matches a script's assertion that some words are not printed.
var negatedPhrase = regexp.MustCompile(`^! std(?:out|err) '([a-z]+(?: [a-z]+)+)'$`)

// TestNegationsCanFail checks that each phrase whose absence a script asserts is
// also expected by some script. Otherwise rewording the message would make the
// assertion pass forever.
func TestNegationsCanFail(t *testing.T) {
	files, err := filepath.Glob("../../testdata/script/*.txtar")
	if err != nil || len(files) == 0 {
		t.Fatalf("scripts: %v, %v", files, err)
	}
	negated := map[string]string{} // script by phrase
	var expected strings.Builder
	for _, file := range files {
		script, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(script)) {
			if m := negatedPhrase.FindStringSubmatch(strings.TrimSpace(line)); m != nil {
				negated[m[1]] = filepath.Base(file)
			} else if !strings.HasPrefix(line, "!") && !strings.HasPrefix(line, "#") {
				expected.WriteString(line)
			}
		}
	}
	for phrase, file := range negated {
		if !strings.Contains(expected.String(), phrase) {
			t.Errorf("%s: no script expects %q, so its absence proves nothing (assert what is printed instead)", file, phrase)
		}
	}
}
