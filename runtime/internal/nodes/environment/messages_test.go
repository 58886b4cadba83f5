//go:build go1.27

package environment

import "testing"

func TestWord(t *testing.T) {
	for text, want := range map[string]string{
		"0-RTT":           "0-RTT",
		"1-RTT, 40 bytes": "1-RTT",
		"INIT-ACK, DATA":  "INIT-ACK",
		"vote3":           "vote",
		"12: append":      "append",
		"12":              "",
	} {
		if got := word.FindString(text); got != want {
			t.Errorf("the word of %q is %q, want %q", text, got, want)
		}
	}
}
