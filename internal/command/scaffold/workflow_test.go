package scaffold

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/ijongo/ijongo/rewrite/module"
)

// repository returns a new git repository with some files.
func repository(t *testing.T, files map[string]string) string {
	t.Helper()
	top, all := t.TempDir(), fstest.MapFS{}
	for name, text := range files {
		all[name] = &fstest.MapFile{Data: []byte(text)}
	}
	if err := os.CopyFS(top, all); err != nil {
		t.Fatal(err)
	}
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	if out, err := exec.Command("git", "init", "-q", top).CombinedOutput(); err != nil {
		t.Fatalf("git init: %v: %s", err, out)
	}
	t.Chdir(top)
	return top
}

// TestWorkflowExample compares the workflow with the example, which a test beside that lints.
func TestWorkflowExample(t *testing.T) {
	const example = "../../../examples/fleet/harness.yml"
	want, err := os.ReadFile(example)
	if err != nil {
		t.Fatal(err)
	}
	got, err := (&Workflow{dir: DefaultDir}).text(job{Version: "latest", Go: "1.26", Module: "harness/", Follows: true})
	if err != nil || got != string(want) {
		t.Errorf("%s is not what init writes (error %v):\n%s", example, err, got)
	}
}

func TestWorkflowPaths(t *testing.T) {
	top := repository(t, map[string]string{"go.mod": "module m\n", "my kv/raft/raft.go": "", "my kv/go.mod": "module kv\n"})
	for _, c := range []struct{ dir, file, inModule, artifact string }{
		{".", "ijongo-harness.yml", `"go.*"`, " **/testdata/scenarios\n"},
		{"my kv/raft", "ijongo-my-kv-raft.yml", `"my kv/go.*"`, " my kv/raft/**/testdata/scenarios\n"},
	} {
		w, err := NewWorkflow(filepath.Join(top, c.dir))
		if err == nil {
			err = w.Write(t.Context(), "v1.2.3")
		}
		if err != nil {
			t.Fatal(err)
		}
		text, err := os.ReadFile(".github/workflows/" + c.file)
		for _, want := range []string{`working-directory: "` + c.dir + `"`, c.inModule, c.artifact, "ijongo@v1.2.3\n"} {
			if !strings.Contains(string(text), want) || strings.Contains(string(text), "tidy") {
				t.Errorf("%s: %v; want %q and no go mod tidy in\n%s", c.dir, err, want, text)
			}
		}
		if w.Vacant() == nil || w.Write(t.Context(), "latest") == nil {
			t.Errorf("%s can be overwritten", c.file)
		}
	}
	if _, err := NewWorkflow(filepath.Join(top, "${{ secrets }}")); err == nil {
		t.Error("a directory can put an expression into the workflow")
	}
}

func TestMissingInClone(t *testing.T) {
	top := repository(t, map[string]string{
		".gitignore":     "go.work\n*.sum\ntestdata/\n",
		"go.mod":         "module kv\n",
		"harness/go.mod": "module h\nreplace kv => ..\nreplace lib => ../../lib\nreplace abs => /abs\nreplace a => b v1.0.0\n",
		"harness/go.sum": "", "harness/go.work": "",
	})
	warnings, err := MissingInClone(t.Context(), filepath.Join(top, "harness"))
	want := []string{
		"harness/go.mod:3:1: a clone of the repository has no directory ../../lib (",
		"harness/go.mod:4:1: a clone of the repository has no directory /abs (",
		"git ignores harness/go.sum and 1 other file, which a clone needs (",
	}
	if err != nil || len(warnings) != len(want) {
		t.Fatalf("got %q and %v, want %q", warnings, err, want)
	}
	for i := range want {
		if !strings.Contains(warnings[i], want[i]) {
			t.Errorf("got %q, want %q", warnings[i], want[i])
		}
	}
}

// TestRuntimeInRepository checks that a harness does not depend on a checkout that its clones lack.
func TestRuntimeInRepository(t *testing.T) {
	source, err := filepath.Abs("../../../runtime")
	if err != nil {
		t.Fatal(err)
	}
	top := repository(t, map[string]string{"go.mod": "module h\n"})
	if err := requireRuntime(t.Context(), top, "", source); err != nil {
		t.Fatal(err)
	}
	if warnings, err := MissingInClone(t.Context(), top); warnings != nil || err != nil {
		t.Errorf("got %q and %v", warnings, err)
	}
	_, replaced, err := replacedByDirs(top)
	if err != nil || len(replaced) != 2 || !module.IsRoot(replaced[0].New.Path) || !module.IsRoot(replaced[1].New.Path) {
		t.Errorf("want copies of the runtime and of %s; got %d, and %v", linearizable, len(replaced), err)
	}
}
