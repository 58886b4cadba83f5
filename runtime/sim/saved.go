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

// refuseUnjudged fails the test of a saved input if the input needs the instrumented build, and this is plain go test.
// A pass would prove nothing then. A skip or a warning would not do, because go test ./... hides both.
func refuseUnjudged(t T) {
	if module, _ := ijon.Program(); module != "" { // the build is instrumented
		return
	}
	test, ok := t.(*testing.T)
	if !ok || strings.Count(test.Name(), "/") != 1 { // the test of an input is named FuzzX/FILE
		return
	}
	file, _ := os.ReadFile(filepath.Join("testdata", "fuzz", test.Name())) // an input of f.Add has no file
	if !args.NoteOf(file).NeedsCopy {
		return
	}
	const reason = "go test cannot judge this input, which is only known to fail in the instrumented build"
	if os.Getenv(args.EnvSaved) == "skip" {
		test.Skip(reason)
	}
	fuzz.Fatal(test, reason+" (run ijongo test; where that runs too, set "+args.EnvSaved+"=skip for go test)")
}
