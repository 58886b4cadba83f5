//go:build go1.27

package history

import (
	"fmt"
	"strings"
	"testing"
)

// Each case goes on from a store in which x became "a" at revision 2 and "b" at 3.
func TestPromises(t *testing.T) {
	a, b, c := Change{2, "x", "a"}, Change{3, "x", "b"}, Change{4, "x", "c"}
	for name, test := range map[string]struct {
		do   func(h *History, w *Watch)
		want string
	}{
		"a slow read may be older than a write meanwhile": {do: func(h *History, w *Watch) {
			slow := h.Begin()
			h.Begin().Wrote(4, "x", "c")
			slow.Read(3, "x", "b")
			w.Got(c)
			w.Progress(4)
		}},
		"a transaction is one revision, and its last write counts": {do: func(h *History, w *Watch) {
			w.Got(c, Change{4, "y", "d"}, Change{4, "x", ""})
			h.Begin().Read(4, "x", "")
			h.Was(3, "y", "")
		}},
		"stale read": {func(h *History, _ *Watch) { h.Begin().Read(2, "x", "a") },
			"an answer has revision 2, and should have at least 3"},
		"write without a revision of its own": {func(h *History, _ *Watch) { h.Begin().Wrote(3, "x", "b") },
			"an answer has revision 3, and should have at least 4"},
		"wrong value": {func(h *History, _ *Watch) { h.Was(2, "x", "b") },
			`x was "a" at revision 2, but an answer says "b"`},
		"lost write": {func(h *History, _ *Watch) { h.Begin().Wrote(4, "x", "c") },
			"watches have seen revisions up to 3, and not yet 4"},
		"a gap is reported once": {func(h *History, _ *Watch) { h.Watch(2).Got(b, c) },
			"a watch got revision 3 in place of 2"},
		"so is a repetition": {func(_ *History, w *Watch) { w.Got(a, c) },
			"a watch got revision 2 again, after 3"},
		"change before the beginning": {func(h *History, _ *Watch) { h.Watch(3).Got(a) },
			"a watch got revision 2, and wants those from 3 on"},
		"early progress": {func(_ *History, w *Watch) { w.Progress(4) },
			"a watch is told that revision 4 is over, and has not got 4"},
		"two histories": {func(h *History, _ *Watch) { h.Watch(3).Got(Change{3, "x", "z"}) },
			`revision 3 is [x="b"] for one watch and [x="z"] for another`},
	} {
		var broken []string
		h := New(1, func(_, format string, args ...any) { broken = append(broken, fmt.Sprintf(format, args...)) })
		w := h.Watch(2)
		w.Got(a, b)
		test.do(h, w)
		if err := h.Explain(); err != nil {
			broken = append(broken, err.Error())
		}
		if got := strings.Join(broken, "; "); got != test.want {
			t.Errorf("%s: %q, want %q", name, got, test.want)
		}
	}
}
