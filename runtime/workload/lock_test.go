//go:build go1.27

package workload

import (
	"strings"
	"testing"
	"time"
)

// TestValidity has a lock that anyone gets. That is correct only if it guarantees nothing.
func TestValidity(t *testing.T) {
	for _, c := range []struct {
		lease, validity time.Duration
		fails           bool
	}{{time.Hour, 0, false}, {time.Nanosecond, time.Hour, true}} {
		f := newFake(t, 1, "")
		Lock{
			Acquire:  func(_, _ string) (int64, error) { f.now += time.Millisecond; return 0, nil },
			Release:  func(_, _ string) error { return nil },
			Validity: func(string) time.Duration { return c.validity },
			Lease:    c.lease, NoTokens: true, Options: patient,
		}.Attach(f)
		if failure := f.run(20); strings.HasPrefix(failure, checkExclusive) != c.fails {
			t.Errorf("%+v: the failure is %q", c, failure)
		}
		if !c.fails && !strings.Contains(f.log.String(), "nobody was sure to hold the lock") {
			t.Errorf("%+v is decided:\n%s", c, &f.log)
		}
	}
}
