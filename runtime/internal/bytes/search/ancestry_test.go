//go:build go1.27

package search

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/feedback"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

var (
	opened = probe.Declare(probe.VerbMax, "opened")
	dead   = probe.Declare(probe.VerbMax, "dead end")
)

// TestAnAnnotationIsCreditedWithWhatItLedTo has a lock that opens byte by
// byte, which one annotation tells of; another one tells of what leads nowhere.
func TestAnAnnotationIsCreditedWithWhatItLedTo(t *testing.T) {
	const code = "lock"
	lock := func(t *testing.T, in []byte) {
		n := 0
		for n < len(in) && n < len(code) && in[n] == code[n] {
			n++
		}
		probe.MaxInt(opened, 0, int64(n))
		if len(in) > 0 && in[0] == 0xFF {
			probe.MaxInt(dead, 0, 1)
		}
		if n == len(code) {
			panic("open")
		}
	}
	c := conduct(t, t, wire.Config{Seed: 1, Execs: 1 << 20, MaxLen: 64, Feedback: []string{"max"}}, probe.Layout{}, lock)
	yields := make(map[string]wire.Yield)
	for _, y := range c.Last.Why.Yields {
		yields[y.Name] = y
	}
	if y := yields["opened"]; y.Admitted < 3 || y.Led < 2 || y.Failures != 1 || y.Runs == 0 || y.Cost == 0 {
		t.Errorf("%+v", y)
	}
	if y := yields["dead end"]; y.Admitted != 1 || y.Led > 1 || y.Failures != 0 || y.Runs == 0 {
		t.Errorf("%+v", y)
	}
	if w := c.Last.Why; w.Finds < 4 || w.Cost <= yields["opened"].Cost || w.Sampled != 8+c.Last.Execs/256 { // and runs 1, 2, 4 … 128
		t.Errorf("%+v of %d runs", w, c.Last.Execs)
	}
}

// TestAncestorsAreCreditedWithAFailure keeps a line of three inputs, each for
// another reason.
func TestAncestorsAreCreditedWithAFailure(t *testing.T) {
	var ids []probe.ID
	for _, name := range []string{"first", "second", "third", "aside"} {
		ids = append(ids, probe.Declare(probe.VerbMax, t.Name()+" "+name))
	}
	n := newNotes(feedback.NewNotes(""), channels{channelMax: true})
	for _, id := range ids {
		n.keep(false)
		n.admit(channelMax, id)
		n.admit(channelMax, id)
		n.kept()
		if id != ids[2] {
			n.ancestry.from(n.ancestry.current(), anyReason)
		} else {
			n.ancestry.from(0, anyReason)
		}
	}
	n.ancestry.from(3, int32(ids[2]))
	n.CreditFailure(n.ancestry.causes)
	n.CreditFailure(n.ancestry.causes)
	for k, want := range []uint64{2, 2, 2, 0} {
		if y := n.Source(ids[k]); y.Failures != want || y.Admitted != 1 {
			t.Errorf("%d: %+v", k, y)
		}
	}
}
