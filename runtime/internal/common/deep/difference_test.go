//go:build go1.27

package deep

import (
	"reflect"
	"testing"
)

func TestDifference(t *testing.T) {
	type entry struct {
		Term int
		Data []byte
	}
	type block struct {
		Height  int
		Entries []entry
		Parent  *block
		Extra   any
	}
	for _, test := range []struct {
		name     string
		a, b     any
		path     string
		ofA, ofB any
	}{
		{"numbers", 1, 2, "", 1, 2},
		{"types", 1, "1", "", 1, "1"},
		{"field", block{Height: 1}, block{Height: 2}, ".Height", 1, 2},
		{"behind pointers", &block{Parent: &block{Height: 1}}, &block{Parent: &block{Height: 2}}, ".Parent.Height", 1, 2},
		{"element", block{Entries: []entry{{}, {Term: 3}}}, block{Entries: []entry{{}, {Term: 4}}}, ".Entries[1].Term", 3, 4},
		{"length", block{Entries: []entry{{}}}, block{}, ".Entries", []entry{{}}, []entry(nil)},
		{"bytes", entry{Data: []byte("ab")}, entry{Data: []byte("ac")}, ".Data", []byte("ab"), []byte("ac")},
		{"interface", block{Extra: entry{Term: 1}}, block{Extra: entry{Term: 2}}, ".Extra.Term", 1, 2},
		{"nil", block{Parent: &block{}}, block{}, ".Parent", &block{}, (*block)(nil)},
	} {
		path, ofA, ofB := Difference(test.a, test.b)
		if path != test.path || !reflect.DeepEqual(ofA, test.ofA) || !reflect.DeepEqual(ofB, test.ofB) {
			t.Errorf("%s: %q has %#v and %#v, want %q with %#v and %#v", test.name, path, ofA, ofB, test.path, test.ofA, test.ofB)
		}
	}
}
