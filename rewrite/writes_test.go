package rewrite

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
	ijon "github.com/ijongo/ijongo/runtime"
)

// unpack writes the files of an archive in testdata to a new directory.
func unpack(t *testing.T, name string) (dir string, files map[string]string) {
	archive, err := txtar.ParseFile(filepath.Join("testdata", name))
	if err != nil {
		t.Fatal(err)
	}
	dir, files = t.TempDir(), map[string]string{}
	for _, f := range archive.Files {
		files[f.Name] = string(f.Data)
	}
	writeFiles(t, dir, files)
	return dir, files
}

func TestChecksSeeWrites(t *testing.T) {
	dir, files := unpack(t, "writes_seen.txtar")
	out := filepath.Join(t.TempDir(), "copy")
	if _, err := Instrument(t.Context(), Config{Dir: dir, Patterns: []string{"./..."}, Out: out, Target: ijon.Files, Trimpath: true}); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(out, "observe_test.go"), []byte(files["observe.txt"]), 0o666); err != nil {
		t.Fatal(err)
	}
	if said, err := module.Command(t.Context(), out, "test", "-trimpath", "-vet=off", ".").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, said)
	}
}

func TestChecksRefuseWhatTheyCannotSee(t *testing.T) {
	dir, files := unpack(t, "writes_refused.txtar")
	want := map[string]string{} // by position
	for name, text := range files {
		for i, line := range strings.Split(text, "\n") {
			if _, why, ok := strings.Cut(line, "// refused: "); ok {
				want[fmt.Sprintf("/%s:%d", name, i+1)] = why
			}
		}
	}
	// The packages that can write an exported field are found without a pattern.
	plan, err := NewPlan(t.Context(), Config{Dir: dir, Patterns: []string{"./state"}, Target: ijon.Files, Compiler: typecheck.Compiler{ImportsOnly: true}})
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range plan.Faults {
		at := fmt.Sprintf("/%s/%s:%d", filepath.Base(filepath.Dir(e.Pos.Filename)), filepath.Base(e.Pos.Filename), e.Pos.Line)
		if why, ok := want[at]; !ok || e.Warning || !strings.Contains(e.Msg, why) {
			t.Errorf("unexpected: %v", e)
		}
		delete(want, at)
	}
	for at, why := range want {
		t.Errorf("%s is not refused with %q", at, why)
	}
}
