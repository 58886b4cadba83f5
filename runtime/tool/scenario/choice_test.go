//go:build go1.27

package scenario

import (
	"strings"
	"testing"
)

func TestChoices(t *testing.T) {
	const text = `ijongo scenario 3 for a cluster
seed 0
set compression = s2
set "log level" = ""

at 1s: do put key=k0 value="a=b, c" "on"="it" empty="" on a
after 5ms: do snapshot on b
`
	s, err := Parse([]byte(text))
	if err != nil {
		t.Fatal(err)
	}
	if got := string(s.Format()); got != text {
		t.Errorf("written as\n%s", got)
	}
	if value, _ := s.Steps[0].Args.Lookup("value"); value != "a=b, c" || len(s.Set) != 2 || s.Steps[1].Args != nil {
		t.Errorf("read as %+v", s)
	}
	loose, err := Parse([]byte(strings.NewReplacer(" = s2", "=s2", "key=k0", "key = k0", `"on"="it"`, "on=it").Replace(text)))
	if err != nil || string(loose.Format()) != text {
		t.Errorf("with other spaces and quotes: %v", err)
	}
}

func TestWrongChoices(t *testing.T) {
	for line, want := range map[string]string{
		"set compression":                 `2:16: want "=", found the end of the line`,
		"set compression =":               "2:18: want a value",
		"set a = 1\nset a = 2":            "3:5: a second value for a",
		"set level = very high":           `2:18: unexpected "high"`,
		"at 1s: do put k=1 k=2 on a":      "2:19: a second value for k",
		"at 1s: do put k= value=2 on a":   "2:18: no value for k",
		"at 1s: do put k=1, value=2 on a": `2:18: want "on", found ","`,
		"at 1s: do put k1 on a":           `2:15: want "on", found "k1" (write, for example: do compact keep=3 on a)`,
	} {
		if _, err := Parse([]byte("ijongo scenario 3 for a cluster\n" + line)); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%s: %v, want %s", line, err, want)
		}
	}
}
