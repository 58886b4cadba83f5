//go:build go1.27

package logline

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

func TestWords(t *testing.T) {
	for _, line := range []string{
		"2026/12/17 00:00:01 WARN peer=a lost block 01MASZ0N2H after 12ms [ok]",
		"2026/12/18 10:00:01 WARN peer=b lost block 01ZZSZ1 after 1.5s [ok ok ok]",
	} {
		if got, want := Words(line, spec.Roster{spec.HarnessName, "a", "b"}), "WARN peer lost block after ok"; got != want {
			t.Errorf("Words(%q) = %q, want %q", line, got, want)
		}
	}
}
