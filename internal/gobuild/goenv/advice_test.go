package goenv

import (
	"path/filepath"
	"testing"
)

func TestRelocate(t *testing.T) {
	wd := t.TempDir()
	t.Chdir(wd)
	for _, c := range []struct{ printed, dir, want string }{
		{"to update it:\n\tgo mod tidy", filepath.Join(wd, "harness"), "to update it:\n\tgo -C harness mod tidy"},
		{"to add:\n\tgo get x", filepath.Dir(wd), "to add:\n\tgo -C .. get x"},
		{"run:\n\t\tgo work vendor", "a $1", "run:\n\t\tgo -C 'a $1' work vendor"},
		{"\tgo mod tidy", wd, "\tgo mod tidy"},
		{"\tgo mod tidy", "", "\tgo mod tidy"},
		{"to add it:\n\tcd /api\n\tgo get x", "harness", "to add it:\n\tcd /api\n\tgo get x"},
		{"go mod tidy has failed", "harness", "go mod tidy has failed"},
	} {
		if got := Relocate(c.printed, c.dir); got != c.want {
			t.Errorf("in %q: got %q, want %q", c.dir, got, c.want)
		}
	}
}
