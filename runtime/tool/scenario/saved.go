//go:build go1.27

package scenario

import (
	"bytes"
	"cmp"
	"io"
	"os"
	"path"
	"path/filepath"
	"strings"
)

// Ext ends the name of a file with a scenario.
const Ext = ".scenario"

// A File is a scenario that is saved as a regression test.
type File struct {
	Path string
	Test string // the fuzz function in its line "test", or else the name of its directory, or ""
	Name string // of its subtest
}

// Saved returns the regression tests of the package in a directory. They belong in testdata/scenarios/FuzzXxx, as
// NAME.scenario. But none is to be overlooked, so any scenario below testdata/scenarios counts, whatever its name.
// Saved also returns what it cannot read, so that the replay reports the error.
func Saved(pkgDir string) (files []File) {
	testdata := filepath.Join(pkgDir, "testdata")
	entries, _ := os.ReadDir(testdata) // most packages have none
	for _, e := range entries {
		if strings.TrimSuffix(strings.ToLower(e.Name()), "s") == "scenario" {
			files = appendSaved(files, filepath.Join(testdata, e.Name()), "")
		}
	}
	return files
}

// appendSaved appends the scenarios at or below a name in root. The name has slashes, and is "" for root itself.
func appendSaved(files []File, root, name string) []File {
	const deepest = 8 // links may form a cycle
	file := filepath.Join(root, name)
	info, err := os.Stat(file)
	var text []byte
	switch {
	case err != nil:
	case info.IsDir() && strings.Count(name, "/") < deepest:
		var entries []os.DirEntry
		entries, err = os.ReadDir(file)
		for _, e := range entries {
			if !isOfEditor(e.Name()) {
				files = appendSaved(files, root, path.Join(name, e.Name()))
			}
		}
	case info.Mode().IsRegular():
		text, err = readStart(file)
	}
	if isUTF16(text) { // its ASCII is enough to tell whose scenario it is; whoever replays it decodes or refuses it
		text = bytes.ReplaceAll(bytes.ToValidUTF8(text, nil), []byte{0}, nil)
	}
	hasExt := strings.EqualFold(path.Ext(name), Ext) && (err != nil || !info.IsDir())
	if err == nil && !hasExt && !Is(text) {
		return files
	}
	f := File{Path: file, Name: name}
	if dir, rest, isNested := strings.Cut(name, "/"); isNested {
		f.Test, f.Name = dir, rest
	}
	f.Name = strings.ReplaceAll(strings.TrimSuffix(f.Name, Ext), "/", "_")
	if s, err := Parse(text); err == nil {
		f.Test = cmp.Or(s.Test, f.Test)
	}
	return append(files, f)
}

// isOfEditor reports whether a file is a lock or a backup that an editor has left.
func isOfEditor(name string) bool {
	return strings.HasPrefix(name, ".") || strings.HasPrefix(name, "#") || strings.HasSuffix(name, "~")
}

// readStart returns as much of a file as a scenario can have.
func readStart(name string) ([]byte, error) {
	file, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	return io.ReadAll(io.LimitReader(file, MaxSize))
}
