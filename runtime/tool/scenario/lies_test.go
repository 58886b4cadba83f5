//go:build go1.27

package scenario

import (
	"strings"
	"testing"
)

func TestMistakesInLies(t *testing.T) {
	for step, want := range map[string]string{
		"change Round in Vote from c to a":                 `2:14: want "by" or "to", found "in"`,
		"change Round by one in Vote from c to a":          `2:17: want a number other than 0, found "one"`,
		"change Round by 99999999999999999999 in Vote":     `2:17: want a number other than 0`,
		"change Round to 7 in Vote from c to a":            `2:17: want zero, max, min or earlier, found "7"`,
		"change Round to 65th earlier in Vote from c to a": `2:17: want a count from 1st to 64th`,
		"change Votes[].Round by 1 in Vote from c to a":    `2:8: "Votes[].Round" is no field`,
		"repeat Votes in Vote from c to a":                 `2:8: only an element can be repeated`,
		"omit Cert from c to a":                            `2:11: want "in", found "from"`,
		"omit Cert in Vote from c to a for 1s":             `2:31: only a lie in every message has a duration`,
		"replay Vote from c to a":                          `2:8: want "latest", found "Vote"`,
	} {
		if _, err := Parse([]byte("ijongo scenario 3 for nodes\n" + step)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", step, err, want)
		}
	}
}
