package baseline

import (
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/flake"
)

// Lines returns the lines of the Go files below root that the entries quote, by position, such as
// x_test.go:12. With them [File.HasAt] needs no source.
func (f *File) Lines(root string) (map[string][]string, error) {
	quoted := make(map[string]bool)
	for _, e := range f.entries {
		quoted[e.Source] = e.Source != ""
	}
	lines := make(map[string][]string)
	return lines, filepath.WalkDir(root, func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() && name != root && strings.HasPrefix(d.Name(), ".") {
			return fs.SkipDir
		}
		if !d.Type().IsRegular() || filepath.Ext(name) != ".go" {
			return nil
		}
		text, err := os.ReadFile(name)
		for i, line := range strings.Split(string(text), "\n") {
			line = strings.Join(strings.Fields(line), " ")
			if quoted[line] {
				pos := fmt.Sprintf("%s:%d", d.Name(), i+1)
				lines[pos] = append(lines[pos], line)
			}
		}
		return err
	})
}

// HasAt is like [File.Has] for the entry of a finding whose source is gone.
func (f *File) HasAt(e Entry, failure flake.Failure, lines map[string][]string) bool {
	known := f.Has(e)
	for _, e.Source = range lines[path.Base(failure.Pos)] {
		known = known || f.Has(e)
	}
	return known
}
