package scaffold

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"golang.org/x/mod/modfile"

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
	const example = "../../../../examples/fleet/harness.yml"
	want, err := os.ReadFile(example)
	if err != nil {
		t.Fatal(err)
	}
	got, err := (&Workflow{dir: DefaultDir}).text(job{Install: "go install github.com/ijongo/ijongo/cmd/ijongo@latest", Module: "harness/", GoMods: "./go.mod ../go.mod"})
	if err != nil || got != string(want) {
		t.Errorf("%s is not what init writes (error %v):\n%s", example, err, got)
	}
}

// GitHub restores the newest cache with a prefix. So a failure needs one that green runs do not save, and two red runs
// must not start from the same one. A pull request saves both caches if it is red, and its rerun restores them.
func TestWorkflowKeepsFailures(t *testing.T) {
	text, err := (&Workflow{dir: "."}).text(job{})
	for _, want := range []string{
		`if: failure\(\) \|\| cancelled\(\) #.*\n.*cache/save.*\n.*\n.*/failures"\n +key: ijongo-harness:failures/`,
		`if: failure\(\) \|\| cancelled\(\) \|\| .*\n.*cache/save.*\n.*\n.*/\.ijongo"\n`,
		`actions/checkout.*\n(?: {8}.*\n)* +submodules: recursive\n`,
		`restore-keys: "ijongo-harness:failures/"\n +- run: ijongo fuzz`,
		`group: ijongo-harness-\$\{\{ github.ref }}\n +cancel-in-progress: .* == 'pull_request'`,
	} {
		if err != nil || !regexp.MustCompile(want).MatchString(text) {
			t.Errorf("error %v, want %s in\n%s", err, want, text)
		}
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
			err = w.Write("go install ijongo@v1.2.3")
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
		if w.Vacant() == nil || w.Write("true") == nil {
			t.Errorf("%s can be overwritten", c.file)
		}
	}
	if _, err := NewWorkflow(filepath.Join(top, "${{ secrets }}")); err == nil {
		t.Error("a directory can put an expression into the workflow")
	}
}

// TestWorkflowFollowsGo runs the step that chooses Go, after later edits of the server's go.mod.
func TestWorkflowFollowsGo(t *testing.T) {
	top := repository(t, map[string]string{"my kv/go.mod": "", "harness/go.mod": "module h\ngo 1.21\nreplace kv => \"../my kv\"\n"})
	w, err := NewWorkflow(filepath.Join(top, "harness"))
	if err != nil {
		t.Fatal(err)
	}
	if err := w.Write("true"); err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(w.Path)
	if err != nil {
		t.Fatal(err)
	}
	step := regexp.MustCompile(`(?s)awk .*?go-version"\n`).FindString(string(text))
	t.Setenv("RUNNER_TEMP", top)
	for lines, want := range map[string]string{
		"go 1.9": "1.27", "go 1.27.3": "1.27", "go 1.28 // why": "1.28", "go 1.28rc1": "1.28", "go 1.21\r\ntoolchain go1.27.1": "1.27.1",
		"toolchain go1.27.0": "1.27.0", "toolchain go1.26.3": "1.27", "go 1.27.5\ntoolchain go1.27.2": "1.27", "toolchain go1.28rc1": "1.28",
	} {
		if err := os.WriteFile("my kv/go.mod", []byte("module kv\n"+lines+"\n"), 0o600); err != nil {
			t.Fatal(err)
		}
		got, err := exec.Command("sh", "-ec", "cd harness\n"+step+"cat ../.go-version").CombinedOutput()
		if err != nil || string(got) != want+"\n" {
			t.Errorf("%q: got %q and %v, want %s", lines, got, err, want)
		}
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
	source, err := filepath.Abs("../../../../runtime")
	if err != nil {
		t.Fatal(err)
	}
	top := repository(t, map[string]string{"go.mod": "module h\n"})
	if err := requireRuntime(t.Context(), top, Runtime{Version: "v0.1.0"}, source); err != nil {
		t.Fatal(err)
	}
	if warnings, err := MissingInClone(t.Context(), top); warnings != nil || err != nil {
		t.Errorf("got %q and %v", warnings, err)
	}
	_, replaced, err := replacedByDirs(top)
	if err != nil || len(replaced) != 2 || slices.ContainsFunc(replaced, func(r *modfile.Replace) bool { return !module.IsRoot(r.New.Path) }) {
		t.Errorf("want copies of the runtime and of its declarations; got %d, and %v", len(replaced), err)
	}
}
