package fspath

import (
	"os"
	"path/filepath"
	"testing"
)

func TestPaths(t *testing.T) {
	root := t.TempDir()
	file, missing := filepath.Join(root, "marker-of-the-test"), filepath.Join(root, "a", "b")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for claim, holds := range map[string]bool{
		"a file exists":                         Exists(file),
		"a missing file does not":               !Exists(missing),
		"a directory is one":                    IsDir(root),
		"a file is none":                        !IsDir(file),
		"a directory is within itself":          Within(root, root),
		"what is missing may be within it":      Within(root, missing),
		"its parent is not":                     !Within(root, filepath.Dir(root)),
		"nor is a sibling with a longer name":   !Within(root, root+"x"),
		"a name is found above":                 Nearest(missing, filepath.Base(file)) == root,
		"a name that is nowhere has no nearest": Nearest(missing, "no-marker-of-the-test") == "",
	} {
		if !holds {
			t.Errorf("not true: %s", claim)
		}
	}
}
