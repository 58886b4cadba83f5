package quote

import (
	"strings"
	"testing"
)

func TestWrap(t *testing.T) {
	for text, want := range map[string]string{
		"":                           "",
		"give a longer -time-limit":  "give a|longer|-time-limit",
		"in testdata/scenarios/x no": "in|testdata/scenarios/x|no",
		"日本語 日本語 ab":                 "日本語|日本語 ab",
	} {
		if got := strings.Join(Wrap(text, 11), "|"); got != want {
			t.Errorf("Wrap(%q) = %q, want %q", text, got, want)
		}
	}
}
