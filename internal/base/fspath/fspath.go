// Package fspath answers simple questions about paths: what is there, and where one lies as seen from another.
package fspath

import (
	"os"
	"path/filepath"
)

// Exists reports whether [os.Stat] finds anything at a path.
func Exists(path string) bool {
	_, err := os.Stat(path)
	return err == nil
}

// IsDir reports whether a path leads to a directory.
func IsDir(path string) bool {
	info, err := os.Stat(path)
	return err == nil && info.IsDir()
}

// Within reports whether a path is dir or lies below it. It follows no links.
func Within(dir, path string) bool {
	rel, err := filepath.Rel(dir, path)
	return err == nil && filepath.IsLocal(rel)
}

// Nearest returns dir or the nearest directory above it in which name exists, or else "".
func Nearest(dir, name string) string {
	for ; !Exists(filepath.Join(dir, name)); dir = filepath.Dir(dir) {
		if dir == filepath.Dir(dir) {
			return ""
		}
	}
	return dir
}
