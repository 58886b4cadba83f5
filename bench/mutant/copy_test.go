package mutant

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestExampleIsCopiedWithoutFinds: an input that an earlier campaign left beside
// the example would be a seed of every campaign.
func TestExampleIsCopiedWithoutFinds(t *testing.T) {
	root, to := t.TempDir(), t.TempDir()
	example := filepath.Join(root, Example)
	for name, text := range map[string]string{
		"go.mod": "module example.com/harness\n", "raft.ijon": "ijon 1\n", "testdata/raft/save.go": "package raft\n",
		"testdata/fuzz/FuzzRaft/found": "go test fuzz v1\n", ".ijongo/FuzzRaft/stats.jsonl": "{}\n",
		"testdata/scenarios/FuzzRaft/found.scenario": "ijongo scenario 3 for nodes\n",
	} {
		path := filepath.Join(example, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o777); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	if err := CopyHarness(t.Context(), root, Example, to, Module, "/raft"); err != nil {
		t.Fatal(err)
	}
	mod, err := os.ReadFile(filepath.Join(to, "go.mod"))
	if err != nil || !strings.Contains(string(mod), "go.etcd.io/raft/v3 => /raft") || !strings.Contains(string(mod), root) {
		t.Errorf("%v\n%s", err, mod)
	}
	for name, want := range map[string]bool{"raft.ijon": true, "testdata/raft/save.go": true, "testdata/fuzz": false, "testdata/scenarios": false, ".ijongo": false} {
		if _, err := os.Stat(filepath.Join(to, name)); (err == nil) != want {
			t.Errorf("%s: %v", name, err)
		}
	}
}
