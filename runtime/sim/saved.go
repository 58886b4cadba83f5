package sim

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/fuzz"
	"github.com/ijongo/ijongo/runtime/fuzz/args"
)

// refuseUnjudged fails a test of plain go test whose saved input is only known to fail in the instrumented
// copy. A skip or a warning would not do, because go test ./... hides both.
func refuseUnjudged(t T) {
	if module, _ := ijon.Program(); module != "" {
		return
	}
	test, ok := t.(*testing.T)
	if !ok || strings.Count(test.Name(), "/") != 1 {
		return
	}
	file, _ := os.ReadFile(filepath.Join("testdata", "fuzz", test.Name())) // an input of f.Add has none
	if !args.NoteOf(file).NeedsCopy {
		return
	}
	const reason = "go test cannot judge this input, which is only known to fail in the instrumented build"
	if os.Getenv(args.EnvSaved) == "skip" {
		test.Skip(reason)
	}
	fuzz.Fatal(test, reason+" (run ijongo test; where that runs too, set "+args.EnvSaved+"=skip for go test)")
}
