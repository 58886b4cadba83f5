package mutant

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/annot"
)

// Apply edits the module in dir. If an edit does not fit, it returns an
// *annot.Error at its line and leaves every file as it was.
func (m Mutant) Apply(dir string) error {
	edited := map[string]string{}
	var order []string
	for i := range m.Edits {
		e := &m.Edits[i]
		text, ok := edited[e.File]
		if !ok {
			data, err := os.ReadFile(filepath.Join(dir, filepath.FromSlash(e.File)))
			if errors.Is(err, fs.ErrNotExist) {
				return annot.ErrorAt(e.filePos, "write a path relative to its root", "the module has no file %s", e.File)
			} else if err != nil {
				return err
			}
			text = string(data)
			order = append(order, e.File)
		}
		if n := count(text, e.Find); n != 1 {
			return annot.ErrorAt(e.findPos, "write a string that is there exactly once", "found %d times in %s", n, e.File)
		}
		edited[e.File] = strings.Replace(text, e.Find, e.Replace, 1)
	}
	for _, file := range order {
		if err := replace(filepath.Join(dir, filepath.FromSlash(file)), edited[file]); err != nil {
			return err
		}
	}
	return nil
}

// count counts the places where text has s, overlapping ones too.
func count(text, s string) (n int) {
	for i := range text {
		if strings.HasPrefix(text[i:], s) {
			n++
		}
	}
	return n
}

// replace removes a file and writes a new one, because the old one may be read-only,
// as in the module cache, or a link to there.
func replace(path, text string) error {
	if err := os.Remove(path); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(text), 0o644)
}
