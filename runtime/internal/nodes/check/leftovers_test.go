//go:build go1.27

package check

import (
	"bytes"
	"testing"
)

func TestLeftoversExplain(t *testing.T) {
	for _, c := range []struct {
		rests, got string
		want       int
	}{
		{"abc", "ab", 2},
		{"abc", "abx", 2},
		{"abc", "abcd", 3},
		{"abc", "bc", 0},
		{"abc def", "def", 3},
		{"abc def", "ade", 3},
		{"abc def", "dea", 2},
		{"aab abc", "aabc", 4}, // the first Write has sent less than would fit
	} {
		if got := leftovers(bytes.Fields([]byte(c.rests))).explain([]byte(c.got)); got != c.want {
			t.Errorf("%q explain %d bytes of %q, want %d", c.rests, got, c.got, c.want)
		}
	}
}
