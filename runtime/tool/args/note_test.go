//go:build go1.27

package args

import (
	"reflect"
	"testing"
)

// Users have committed files with these texts.
func TestNote(t *testing.T) {
	const value = ") // ijongo 1: needs ijongo test; "
	const start = "go test fuzz v1\n[]byte(\"" + value + "\")"
	for file, note := range map[string]Note{
		start + "\n": {},
		start + " // ijongo 1: needs ijongo test\n":           {NeedsCopy: true},
		start + " // ijongo 1: repeat 12\n":                   {Repeat: 12},
		start + " // ijongo 1: needs ijongo test; repeat 3\n": {NeedsCopy: true, Repeat: 3},

		start + " // ijongo 1: annotations ../a.ijon; annotations b.ijon\n": {Annotations: []string{"../a.ijon", "b.ijon"}},
		start + " // ijongo 1: instrument m/...; tags a,b; race\n":          {Instrument: "m/...", Tags: "a,b", Race: true},
		start + ` // ijongo 1: skip "(*T\x29.M\x3b race\n"` + "\n":          {Skip: []string{"(*T).M; race\n"}},
	} {
		if got := NoteOf([]byte(file)); !reflect.DeepEqual(got, note) {
			t.Errorf("%q: got %+v", file, got)
		}
		signature, flat, err := ParseGoFile([]byte(file))
		if err != nil || string(flat) != value {
			t.Fatalf("%q: got %q, %v", file, flat, err)
		}
		if got := string(note.AddTo(signature.GoFile(flat))); got != file {
			t.Errorf("got %q, want %q", got, file)
		}
	}
}
