package build

import (
	"testing"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

func TestCollectLess(t *testing.T) {
	for _, c := range []struct {
		gogc string
		free int64
		want string
	}{{"", 16 << 30, "400 8589934592"}, {"", 2 << 30, " "}, {"50", 16 << 30, "50 "}} {
		env := collectLess(goenv.Env{"GOGC=" + c.gogc, "GOMEMLIMIT="}, c.free)
		if got := env.Get("GOGC") + " " + env.Get("GOMEMLIMIT"); got != c.want {
			t.Errorf("GOGC=%s with %d bytes: %q, want %q", c.gogc, c.free, got, c.want)
		}
	}
}
