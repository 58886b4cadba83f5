//go:build go1.27

package worker

import (
	"os"
	"reflect"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/corpus"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestFindsOfOtherWorkersAreRead(t *testing.T) {
	dir := t.TempDir()
	config := wire.Config{Corpus: dir, Queue: "w0"}
	var s store
	if err := s.open(config); err != nil || len(s.unread) != 0 {
		t.Fatalf("%v, %v", s.unread, err)
	}
	other, err := corpus.OpenQueue(dir, "w1")
	if err != nil {
		t.Fatal(err)
	}
	for _, data := range []string{"one", "two", "two", "torn"} {
		f, err := other.Add([]byte(data))
		if err != nil {
			t.Fatal(err)
		}
		if data == "torn" {
			err = os.WriteFile(f.Path, []byte("to"), 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := s.add([]byte("own")); err != nil {
		t.Fatal(err)
	}
	var got []string
	err = s.list()
	for a := new(Attempt); s.Take(a); {
		got = append(got, string(a.Input))
	}
	if err != nil || !reflect.DeepEqual(got, []string{"one", "two"}) {
		t.Errorf("%q, %v", got, err)
	}
	if err := s.list(); err != nil || len(s.unread) != 0 {
		t.Errorf("%v, %v", s.unread, err)
	}
}
