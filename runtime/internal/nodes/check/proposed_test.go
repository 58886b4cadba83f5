//go:build go1.27

package check

import "testing"

func TestOnlyProposed(t *testing.T) {
	d := Declared{OnlyProposed: true, Unproposed: []any{"no-op"}}
	play(d, Event{Kind: Proposed, Value: "x"}, gets(a, write), decides(a, 0, "x"), decides(a, 1, uint64(1)), decides(a, 2, "no-op")).
		wantFailure(t, "")
	play(d, gets(a, write), decides(b, 4, 2)).wantFailure(t,
		OnlyProposed+": in slot 4, b decides 2 (of type int), which is neither the ID of a request nor was passed to env.Proposed")
	play(Declared{}, decides(b, 4, 2)).wantFailure(t, "")
}

func TestOnlyProposedHasASubjectAfterADecision(t *testing.T) {
	d := Declared{OnlyProposed: true}
	r := play(d, gets(a, write))
	if r.HadSubject(&d, OnlyProposed) {
		t.Error("a request is a subject")
	}
	if !r.then(decides(a, 0, uint64(1))).HadSubject(&d, OnlyProposed) {
		t.Error("a decision is no subject")
	}
}
