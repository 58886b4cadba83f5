//go:build go1.27

package check

import (
	"errors"
	"io"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

func TestSameDecision(t *testing.T) {
	type entry struct{ Term, Index int }
	r := play(Declared{}, decides(a, 1, entry{1, 1}), decides(b, 1, entry{1, 1}), decides(b, 2, entry{1, 2}))
	if r.wantFailure(t, ""); r.Evidence.Decisions != 2 {
		t.Errorf("%d decisions are counted, want 2", r.Evidence.Decisions)
	}
	play(Declared{}, decides(a, 1, "x"), Event{Kind: Crashed, Node: a}, decides(a, 1, "y")).
		wantFailure(t, SameDecision+": in slot 1, a decides y, but a has decided x")
	play(Declared{}, decides(a, 1, 7), decides(b, 1, "7")).
		wantFailure(t, SameDecision+": in slot 1, b decides 7, but a has decided 7\nthey differ in their types: string against int")
}

func TestAgreement(t *testing.T) {
	leader := func(node, term, is int) Event {
		return Event{Kind: Agreed, Node: node, Name: "the leader of term", Key: term, Value: is}
	}
	r := play(Declared{}, leader(a, 1, 0), leader(b, 1, 0), leader(b, 2, 1))
	r.wantFailure(t, "")
	r.then(leader(c, 2, 2)).wantFailure(t, Agreement+", the leader of term: for the leader of term 2, c has 2, but b had 1")
}

func TestInOrder(t *testing.T) {
	at := func(node int, slot uint64) Event { return decides(node, slot, slot) }
	restores := Event{Kind: Restored, Node: b, Slot: 5}
	for want, events := range map[string][]Event{
		"":                                     {at(a, 0), at(a, 2), at(b, 0), at(b, 2), {Kind: Crashed, Node: b}, at(b, 2), restores, at(b, 6)},
		"again: a decides slot 0 twice":        {at(a, 0), at(a, 0)},
		"again: a decides slot 0 after slot 1": {at(a, 0), at(a, 1), at(a, 0)},
		"again: b decides slot 3 after it has restored the slots up to 5":  {restores, at(b, 3)},
		"skipped: b decides slot 1, and skips slot 0, which a has decided": {at(a, 0), at(b, 1)},
		"skipped: b decides slot 1, which a has skipped":                   {at(a, 0), at(a, 2), at(b, 0), at(b, 1)},
	} {
		if want != "" {
			want = InOrder + ", " + want
		}
		play(Declared{InOrder: true}, events...).wantFailure(t, want)
	}
}

func TestFresh(t *testing.T) {
	answer := func(node int, id, slot uint64) Event {
		return Event{Kind: Answered, Node: node, Request: id, Slot: slot}
	}
	play(Declared{}, gets(a, write), gets(b, get), answer(a, 1, 5), answer(b, 2, 4)).wantFailure(t, "") // they overlap
	play(Declared{}, gets(a, write), answer(a, 1, 5), gets(b, get), answer(b, 2, 4)).
		wantFailure(t, Fresh+": b answers get #2 as of slot 4, but write #1 was answered as of slot 5 before that request was made")
	if r := play(Declared{}, gets(a, write), answer(a, 1, 0)); r.Evidence.HasSlot {
		t.Error("an answer with slot 0 counts as evidence")
	}
}

func TestLinearizable(t *testing.T) {
	wrote := func(id uint64) Event { return Event{Kind: Wrote, Request: id, Name: "k"} }
	read := func(id, value uint64) Event { return Event{Kind: Read, Request: id, Name: "k", Slot: value} }
	play(Declared{}, gets(a, write), gets(b, get), wrote(1), read(2, 0), gets(b, get), read(3, 1)).wantFailure(t, "")
	play(Declared{}, gets(a, write), wrote(1), gets(b, get), read(2, 0)).
		wantFailure(t, Linearizable+`: no order explains these requests for "k": write #1 writes 1 before #2 begins; get #2 reads 0`)
	play(Declared{}, gets(b, get), read(1, 9)).
		wantFailure(t, Linearizable+`: a read of "k" has returned 9, which is not the ID of a request that writes this key`)
}

func TestAlways(t *testing.T) {
	var err error
	r := play(Declared{Always: []Condition{{"one leader", func([]any) error { return err }}}}, Event{Kind: AllStarted})
	err, r.impaired = errors.New("two"), course.Only(b)
	r.then(Event{Kind: Worked}).wantFailure(t, "") // b is in the middle of its work
	r.impaired = 0
	r.then(Event{Kind: Worked}).wantFailure(t, "one leader: two")
}

func TestSilence(t *testing.T) {
	d := Declared{Silences: []Silence{{Name: "steps down", Within: time.Second, Holds: func(any, int) bool { return false }}}}
	starts, most := Event{Kind: Started, Node: a}, passes(1050*time.Millisecond)
	play(d, starts, most, Event{Kind: Heard, Node: a, Peers: course.Only(c)}, most).wantFailure(t, "")
	play(d, starts, most, Event{Kind: Crashed, Node: a}, most).wantFailure(t, "")
	play(d, starts, most, passes(1)).
		wantFailure(t, "steps down: a has heard nothing from b c for more than 1s, and the condition has been false all that time")

	r := play(d, starts, most)
	r.impaired = course.Only(a)
	if r.then(most).wantFailure(t, ""); r.Evidence.Occasions[0].Nearness != Watched {
		t.Errorf("the occasions are %v, want one that is only watched", r.Evidence.Occasions)
	}
}

func TestAccepts(t *testing.T) {
	d := Declared{Accepts: []Acceptance{{Op: write, After: time.Second, Should: func(node any) bool { return node != "c" }}}}
	rejects := Event{Kind: Rejected, Node: a, Request: 1}
	play(d, gets(a, write), rejects).wantFailure(t, "") // the nodes have only just started
	play(d, passes(time.Second), gets(a, get), rejects).wantFailure(t, "")
	play(d, passes(time.Second), gets(c, write), rejects).wantFailure(t, "")
	play(d, passes(time.Second), gets(a, write), rejects).
		wantFailure(t, Accepts+", write: a rejects write #1, although there has been no fault since 1s before that request")

	r := play(d, passes(time.Second), gets(a, write))
	r.faultAt = r.now
	r.then(rejects).wantFailure(t, "")
}

func TestMild(t *testing.T) {
	givesUp := Event{Kind: GaveUp, Node: b, Name: "gives up", Err: io.ErrClosedPipe}
	play(Declared{}, givesUp).wantFailure(t, Mild+": b gives up without any fault: io: read/write on closed pipe")
	r := play(Declared{})
	r.isSevere = true
	r.then(givesUp).wantFailure(t, "")
}
