// Package sidecar finds the annotation files that all commands use by default.
package sidecar

import (
	"os"
	"path/filepath"
	"strings"
)

// In returns the *.ijon files in the directory of a package, sorted. It skips
// hidden ones, such as the lock files of an editor.
func In(dir string) ([]string, error) {
	entries, err := os.ReadDir(dir)
	var names []string
	for _, e := range entries {
		if name := e.Name(); strings.HasSuffix(name, ".ijon") && name[0] != '.' && !e.IsDir() {
			names = append(names, filepath.Join(dir, name))
		}
	}
	return names, err
}
