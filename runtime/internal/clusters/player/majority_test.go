//go:build go1.27

package player

import (
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

func TestHealthyGroup(t *testing.T) {
	const a, now = 1, time.Second
	for _, test := range []struct{ steps, want string }{
		{"", "a b c"},
		{"at 10ms: pause c for 5s", "a b"},
		{"at 10ms: pause a for 5s", ""},
		{"at 10ms: pause c for 5ms", "a b c"},
		{"at 2s: pause a for 5s", "a b c"},
		{"at 10ms: partition c from a b for 5s", "a b"},
		{"at 10ms: partition a from b c for 5s", "a"},
		{"at 10ms: partition b from c for 5s", ""},
		{"at 10ms: block c to a b for 5s", ""},
	} {
		p := planOf(three(), steps(test.steps))
		group := p.healthyGroup(a, p.names.Servers(), now)
		if got := strings.Join(p.names.Of(group), " "); got != test.want {
			t.Errorf("%q: the group of a is %q, want %q", test.steps, got, test.want)
		}
	}
	if p := planOf(three(), steps("")); p.healthyGroup(a, spec.Only(a), now) != spec.Only(a) {
		t.Error("the group has machines that are down")
	}
}

func TestSpared(t *testing.T) {
	for text, want := range map[string]string{
		"at 10ms: slowdisk b by 1ms for 5s":                          "harness a c",
		"at 10ms: slow b to c by 1ms for 5s":                         "harness a b c",
		"at 10ms: block a to b c for 5s":                             "harness b c",
		"at 10ms: slowdisk b by 1ms for 5s\nat 10ms: pause c for 5s": "",
	} {
		p := planOf(three(), steps(text))
		if got := strings.Join(p.names.Of(p.spared(p.names.Servers(), time.Second)), " "); got != want {
			t.Errorf("%q spares %q, want %q", text, got, want)
		}
	}
}

func TestChangedAt(t *testing.T) {
	const ms = time.Millisecond
	p := planOf(three(), steps("at 10ms: pause a for 20ms\nat 20ms: pause b for 1s"))
	for now, want := range map[time.Duration]time.Duration{5 * ms: 0, 15 * ms: 10 * ms, 25 * ms: 20 * ms, 500 * ms: 30 * ms, 2000 * ms: 1020 * ms} {
		if got := p.changedAt(now); got != want {
			t.Errorf("at %v the latest change was at %v, want %v", now, got, want)
		}
	}
}
