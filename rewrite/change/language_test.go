package change

import (
	"go/build"
	"strings"
	"testing"
)

// TestLanguagesAreKnown fails with each new release of Go, until someone has checked whether it changes what old code means.
func TestLanguagesAreKnown(t *testing.T) {
	tags := build.Default.ReleaseTags
	if installed, known := tags[len(tags)-1], languages[len(languages)-1][1]; !isSameLanguage(strings.TrimPrefix(installed, "go"), strings.TrimPrefix(known, "go")) {
		t.Errorf("%s is in no range of languages (read its release notes, and extend the last range or add one)", installed)
	}
}
