package testhost

import (
	"fmt"
	"strings"
	"testing"
)

// ending records how a test is ended first.
type ending struct {
	testing.TB
	how string
}

func (e *ending) Fatal(args ...any) { e.how += "fails: " + fmt.Sprint(args...) }
func (e *ending) Skip(args ...any)  { e.how += "skipped: " + fmt.Sprint(args...) }

func TestLacks(t *testing.T) {
	for value, want := range map[string]string{
		"":         "skipped: no strace",
		"complete": "fails: IJONGO_TEST_HOST=complete lets no test be left out, but this one cannot run here: no strace",
		"1":        `fails: IJONGO_TEST_HOST is "1" (write complete`,
	} {
		t.Setenv(env, value)
		e := &ending{TB: t}
		Lacks(e, "no strace")
		if !strings.HasPrefix(e.how, want) {
			t.Errorf("with %q the test ends as %q, want %q", value, e.how, want)
		}
	}
}
