package structure

import (
	"io/fs"
	"os"
	"strings"
	"testing"
	"unicode/utf8"

	"github.com/ijongo/ijongo/annot"
)

// TestSidecarsAreWrapped keeps the sidecars that users learn from readable, and valid.
func TestSidecarsAreWrapped(t *testing.T) {
	const width = 120
	root := os.DirFS("../..")
	for _, dir := range []string{"examples", "bench"} {
		err := fs.WalkDir(root, dir, func(path string, d fs.DirEntry, err error) error {
			switch {
			case err != nil:
				return err
			case d.IsDir() && d.Name()[0] == '.':
				return fs.SkipDir
			case !strings.HasSuffix(path, ".ijon"):
				return nil
			}
			text, err := fs.ReadFile(root, path)
			if err != nil {
				return err
			}
			for i, line := range strings.Split(string(text), "\n") {
				if n := utf8.RuneCountInString(line); n > width {
					t.Errorf("%s:%d: %d columns, more than %d (continue the line after a backslash)", path, i+1, n, width)
				}
			}
			if _, errs := annot.ParseSidecar(path, text); len(errs) > 0 {
				t.Error(errs)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}
