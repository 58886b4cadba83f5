package build

import (
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/ijongo/ijongo/internal/base/results"
)

// The go command caches no executables, and that of a large server takes ten seconds to link. But it
// leaves an output file as it is if that has the right build ID.

// lastLinked returns the file from which to update a Program in dir: its own, or a newer one of
// another of the package's campaigns.
func (p *Package) lastLinked(dir, name string) string {
	campaigns := filepath.Join(p.Dir, results.Home)
	files := []string{filepath.Join(dir, name)}
	entries, _ := os.ReadDir(campaigns) // there may be none
	for _, e := range entries {
		files = append(files, filepath.Join(campaigns, e.Name(), filepath.Base(dir), name))
	}
	last, at := "", time.Time{}
	for _, file := range files {
		if info, err := os.Lstat(file); err == nil && info.Mode().IsRegular() && info.ModTime().After(at) {
			last, at = file, info.ModTime()
		}
	}
	return last
}

// relink replaces a file by the output of a go command, which begins as the earlier one, unless that
// is "". A process that runs the old file keeps it.
func relink(path, earlier string, link func(output string) error) error {
	output := path + ".new"
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.RemoveAll(output)); err != nil {
		return err
	}
	if earlier != "" {
		_ = os.Link(earlier, output) // or else the go command links anyway; it never writes into the old file
	}
	err := link(output)
	if err == nil {
		err = os.Rename(output, path)
	}
	return errors.Join(err, os.RemoveAll(output)) // renaming does nothing to two names of one file
}
