package scaffold

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/ijongo/ijongo/rewrite/module"
)

func TestCopySums(t *testing.T) {
	var s Server
	for _, sums := range []string{"b v1 h1:b", "", "a v1 h1:a\r\nb v1 h1:b\n\n"} {
		m := new(module.Listed)
		m.Dir = t.TempDir()
		if s.local = append(s.local, m); sums == "" {
			continue
		}
		if err := create(filepath.Join(m.Dir, "go.sum"), sums); err != nil {
			t.Fatal(err)
		}
	}
	dir := t.TempDir()
	if err := s.copySums(dir); err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(filepath.Join(dir, "go.sum")); err != nil || string(got) != "a v1 h1:a\nb v1 h1:b\n" {
		t.Errorf("got %q, %v", got, err)
	}
}
