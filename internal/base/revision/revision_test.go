package revision

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestSince has a module in a directory of a repository, and a link to it.
func TestSince(t *testing.T) {
	top := t.TempDir()
	module := filepath.Join(top, "repository", "module")
	link := filepath.Join(top, "link")
	write(t, filepath.Join(module, "p", "p.go"), "old")
	write(t, filepath.Join(module, "same.go"), "same")
	if err := os.Symlink(module, link); err != nil {
		t.Fatal(err)
	}
	for _, command := range []string{"init -q", "add .", "-c user.name=a -c user.email=a@b commit -qm one"} {
		cmd := exec.Command("git", strings.Fields(command)...)
		cmd.Dir = filepath.Dir(module)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("git %s: %v: %s", command, err, out)
		}
	}
	write(t, filepath.Join(module, "p", "p.go"), "changed")
	write(t, filepath.Join(module, "fresh.go"), "fresh")
	for _, dir := range []string{module, filepath.Join(module, "p"), link, filepath.Join(link, "p")} {
		b, err := Since(t.Context(), dir, "HEAD")
		if err != nil {
			t.Fatal(err)
		}
		root := strings.TrimSuffix(dir, "/p")
		for name, want := range map[string]string{"p/p.go": "old", "fresh.go": ""} {
			if old, err := b.Had(t.Context(), filepath.Join(root, name)); err != nil || string(old) != want {
				t.Errorf("from %s: %s was %q, want %q (%v)", dir, name, old, want, err)
			}
		}
		if _, changed := b.Changed[filepath.Join(root, "fresh.go")]; !changed || len(b.Changed) != 2 {
			t.Errorf("from %s: changed are %v", dir, b.Changed)
		}
	}
}

func write(t *testing.T, name, text string) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
}
