package main

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/sumdb/dirhash"
	"golang.org/x/mod/zip"
)

// sumLines returns the lines of go.sum for a version that has the files of the runtime
// that are checked out.
func sumLines(version string) ([]string, error) {
	files, err := moduleFiles()
	if err != nil {
		return nil, err
	}
	prefix := runtimeModule + "@" + version + "/"
	var names []string
	for name := range files {
		names = append(names, prefix+name)
	}
	open := func(name string) (io.ReadCloser, error) { return os.Open(files[strings.TrimPrefix(name, prefix)]) }
	all, err := dirhash.Hash1(names, open)
	if err != nil {
		return nil, err
	}
	gomod, err := dirhash.Hash1([]string{"go.mod"}, open)
	return []string{
		fmt.Sprintf("%s %s %s\n", runtimeModule, version, all),
		fmt.Sprintf("%s %s/go.mod %s\n", runtimeModule, version, gomod),
	}, err
}

// moduleFiles returns the paths of the files that the go command puts into the zip file
// of the runtime, by their names there.
func moduleFiles() (map[string]string, error) {
	listed, err := git("-C", runtimeDir, "ls-files", "-z", "--cached", "--others", "--exclude-standard")
	if err != nil {
		return nil, err
	}
	var candidates []zip.File
	for name := range strings.FieldsFuncSeq(listed, func(r rune) bool { return r == 0 }) {
		if _, err := file(name).Lstat(); !errors.Is(err, fs.ErrNotExist) {
			candidates = append(candidates, file(name))
		}
	}
	checked, err := zip.CheckFiles(candidates)
	if err != nil {
		return nil, err
	}
	files := map[string]string{}
	for _, name := range checked.Valid {
		files[name] = file(name).onDisk()
	}
	if !slices.Contains(checked.Valid, license) {
		files[license] = license
	}
	return files, nil
}

// A file is a [zip.File] of the runtime, by its name in the module.
type file string

func (f file) onDisk() string               { return filepath.Join(runtimeDir, filepath.FromSlash(string(f))) }
func (f file) Path() string                 { return string(f) }
func (f file) Lstat() (fs.FileInfo, error)  { return os.Lstat(f.onDisk()) }
func (f file) Open() (io.ReadCloser, error) { return os.Open(f.onDisk()) }
