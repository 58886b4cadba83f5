package edit

import "testing"

func TestEncloseKeepsStatementsOutside(t *testing.T) {
	b := &Buffer{Src: []byte("s.x = a<b")}
	b.Insert(0, "before(); ")
	b.Insert(0, "(*&")
	b.Insert(1, ")")
	b.Insert(9, "; after(); ")
	if taken := b.InExpressions(); !taken[0] || !taken[1] || taken[9] {
		t.Errorf("the offsets in expressions are %v", taken)
	}
	b.Replace(7, 8, ", ")
	b.Enclose([]Enclosure{{6, 9, "less(", ")"}, {6, 9, "not(", ")"}, {0, 9, "if keep { ", " }"}})
	if got, want := string(b.Bytes(nil)), "before(); if keep { (*&s).x = not(less(a, b)) }; after(); "; got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
