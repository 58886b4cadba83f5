//go:build go1.27

package sim

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/saved"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/probe"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// refuseUnjudged ends the test of a saved input that has passed in plain go test, if that pass proves nothing.
func refuseUnjudged(t T) {
	if module, _ := probe.Program(); module != "" { // the build is instrumented
		return
	}
	test, ok := t.(*testing.T)
	if !ok || strings.Count(test.Name(), "/") != 1 { // the test of an input is named FuzzX/FILE
		return
	}
	file, _ := os.ReadFile(filepath.Join("testdata", "fuzz", test.Name())) // an input of f.Add has no file
	note := args.NoteOf(file)
	if note.NeedsCopy {
		worker.Fatal(test, saved.Unjudged(test, "this input, which is only known to fail in the instrumented build"))
	}
	for _, v := range note.Env {
		if name, _, hasValue := strings.Cut(v, "="); !hasValue || saved.Lacking([]string{v}) != "" {
			worker.Fatal(test, saved.Unjudged(test, "this input, which was found with a value of $"+name+" that may differ now"))
		}
	}
	if _, err := saved.RunWithout(test, note.Unset); err != nil {
		worker.Fatal(test, err.Error())
	}
}
