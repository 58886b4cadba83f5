//go:build go1.27

package control

import (
	"os"
	"reflect"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/run"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestFailureIsStoredWhole(t *testing.T) {
	dir := Dir(t.TempDir())
	if got, err := dir.Failure(); got != nil || err != nil {
		t.Fatalf("before a failure: %v, %v", got, err)
	}
	want := run.Failure{Check: "two\nlines", Text: "\"\xff\" \n", Facts: &wire.Facts{Machine: "a", Awaited: "is up", Panicked: true, Chained: true}}
	if err := dir.SetFailure(want); err != nil {
		t.Fatal(err)
	}
	if got, err := dir.Failure(); err != nil || !reflect.DeepEqual(*got, want) {
		t.Errorf("got %+v, %v, want %+v", got, err, want)
	}
	if err := os.Truncate(dir.result(), 15); err != nil {
		t.Fatal(err)
	}
	if _, err := dir.Failure(); err == nil {
		t.Error("a truncated failure is read")
	}
}
