package quote

import (
	"os"
	"path/filepath"
	"regexp"
)

// ShortPath returns path relative to the current directory if it is in that.
func ShortPath(path string) string {
	wd, err := os.Getwd()
	if err != nil {
		return path
	}
	if rel, err := filepath.Rel(wd, path); err == nil && filepath.IsLocal(rel) {
		return rel
	}
	return path
}

// LocalPath returns path so that neither a shell nor the go command searches for it.
func LocalPath(path string) string {
	path = filepath.Clean(path)
	if filepath.IsLocal(path) && path != "." {
		return "./" + path
	}
	return path
}

var globSyntax = regexp.MustCompile(`[][*?\\]`)

// Glob returns the pattern of [filepath.Glob] that matches only path.
func Glob(path string) string { return globSyntax.ReplaceAllString(path, `\$0`) }
