//go:build go1.27

package scenario

import (
	"strings"
	"testing"
)

func TestLatePackets(t *testing.T) {
	const step = "at 1s: slow a to b by 85ms for 1s, only 3rd packet, was felt, seed 7\n"
	s := mustParse(t, "ijongo scenario 3 for a cluster\n"+step)
	if s.Steps[0].Packet != 3 || !strings.HasSuffix(string(s.Format()), step) {
		t.Errorf("read as %+v, and written as\n%s", s.Steps[0], s.Format())
	}
	for text, want := range map[string]string{
		"1\nat 1s: jitter a to b by 1s, only 3rd packet":   "2:29: jitter cannot act on a single packet",
		"1\nat 1s: slow a to b by 1s, only 0th packet":     "2:32: want a count from 1st to 65535th",
		"1\nat 1s: slow a to b by 1s, only 65536th packet": "2:32: want a count from 1st to 65535th",
		"2\nat 1s: jitter a to b by 1s":                    "2:8: jitter",
	} {
		_, err := Parse([]byte("ijongo scenario " + text))
		if err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}
