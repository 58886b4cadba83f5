//go:build go1.27

package check

import (
	"errors"
	"testing"
	"time"
)

func TestProgress(t *testing.T) {
	work := Poll{Stage: Work, FirstNewSlot: 1}
	r := play(Declared{Progress: true})
	r.wantStall(t, work, Progress+": no node has decided anything")
	r.then(decides(a, 0, 0), decides(b, 0, 0)).wantStall(t, work, Progress+": no node gets beyond slot 0")
	r.then(decides(a, 1, 1)).wantStall(t, work, Progress+": b is still catching up at slot 0, while others are at slot 1")
	r.then(passes(time.Minute)).wantStall(t, work, Progress+": b stays at slot 0, while others are at slot 1")
	r.then(decides(b, 1, 1)).wantStall(t, work, Progress+": c has decided nothing, while others are at slot 1")
	r.wantStall(t, Poll{Stage: Work, Passed: []Part{{Check: Progress}}}, "")
	r.then(Event{Kind: Restored, Node: c, Slot: 1}).wantStall(t, work, "")
}

func TestAnswers(t *testing.T) {
	work := Poll{Stage: Work, OldRequests: 1}
	rejects := func(id uint64) Event { return Event{Kind: Rejected, Request: id} }
	r := play(Declared{Answered: []int{get}}, gets(a, get), Event{Kind: Answered, Request: 1}, gets(a, get), gets(b, get), gets(c, get))
	r.then(rejects(2)).wantStall(t, work, Answers+": get gets no response on b c")
	r.then(rejects(3), rejects(4)).wantStall(t, work, Answers+": all members reject get")
	r.then(gets(b, get), Event{Kind: Answered, Request: 5}).wantStall(t, work, "")
}

func TestDurable(t *testing.T) {
	work := Poll{Stage: Work, OldDecisions: 1}
	r := play(Declared{Durable: true}, decides(a, 0, "x"), decides(b, 0, "x"), Event{Kind: Restored, Node: c})
	r.wantStall(t, work, "")
	r.then(Event{Kind: Crashed, Node: b}).
		wantStall(t, work, Durable+": a has decided x in slot 0, but b has neither decided nor restored that slot since its start")
	work.SomeAway = true
	r.wantStall(t, work, "")
}

func TestConverged(t *testing.T) {
	r := play(Declared{State: func(node any) string { return node.(string) }})
	r.wantStall(t, Poll{Stage: FinalState}, Converged+`: a has "a" where b has "b"`)
	for _, state := range []string{"", "x"} {
		r.nodes = [3]any{state, state, state}
		if r.wantStall(t, Poll{Stage: FinalState}, ""); r.Evidence.Compared != (state != "") {
			t.Errorf("the state %q counts as compared: %v", state, r.Evidence.Compared)
		}
	}
}

func TestFinally(t *testing.T) {
	r := play(Declared{Finally: []Condition{{"all empty", func([]any) error { return errors.New("b has 2") }}}})
	r.wantStall(t, Poll{Stage: FinalState}, "all empty: b has 2")
	r.wantStall(t, Poll{Stage: FinalState, SomeAway: true}, "")
	r.waived = "a node had given up"
	r.wantStall(t, Poll{Stage: FinalState}, "")
}

func TestReturns(t *testing.T) {
	final := Poll{Stage: FinalState}
	r := play(Declared{Returns: true, Returning: []int{write}}, gets(a, get), gets(b, write), gets(c, write))
	r.wantStall(t, final, Returns+", write: write #2 has not returned on b")
	r.processes[c].hasEnded = true
	r.then(Event{Kind: Returned, Request: 2}).wantStall(t, final, "")
	r.nodes[c] = nil
	r.wantStall(t, final, Returns+", c.Start: c is down")
}

func TestStarts(t *testing.T) {
	r := play(Declared{})
	r.nodes[b] = nil
	r.wantStall(t, Poll{Stage: FinalState}, "") // its first start is the business of c.Returns
	r.then(Event{Kind: Exited, Node: b}).wantStall(t, Poll{Stage: FinalState}, Starts+": b is down")
}

func TestQuiet(t *testing.T) {
	sends := func(name string) Event { return Event{Kind: Sent, Node: b, Name: name} }
	r := play(Declared{Quiet: Quiet{Most: 2, Period: time.Second}}, sends("Ping"), sends("Ack"), sends("Ping"))
	r.wantStall(t, Poll{Stage: Idle}, GoesQuiet+": b still sends 3 messages in 1s, most of them Ping, where c.Quiet allows 2")
	r.then(Event{Kind: Period}, sends("Ping"), sends("Ping")).wantStall(t, Poll{Stage: Idle}, "")
}
