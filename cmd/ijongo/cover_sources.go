package main

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/mod/modfile"
	"golang.org/x/mod/module"

	gomodule "github.com/ijongo/ijongo/rewrite/module"
)

// sources finds the files that a profile names.
type sources struct {
	module string // path of the main module
	root   string // its directory; empty if it is not known
	cache  string // the module cache
}

// read reads a file of the main module, or one named MODULE@VERSION/FILE.
func (s sources) read(name string) ([]byte, error) {
	path, err := s.cached(name)
	if err != nil {
		return nil, err
	}
	if path == "" {
		if s.root == "" {
			return nil, fmt.Errorf("the directory of module %s is not known: run the command in it", s.module)
		}
		path = filepath.Join(s.root, filepath.FromSlash(name))
	}
	return os.ReadFile(path)
}

// path returns the path of a file for LCOV and Cobertura. It is relative to the root
// of the main module if the file is in that module.
func (s sources) path(name string) string {
	if path, err := s.cached(name); err == nil && path != "" {
		return path
	}
	return name
}

// cached returns the path of MODULE@VERSION/FILE in the module cache, or "" for a
// file of the main module.
func (s sources) cached(name string) (string, error) {
	path, rest, ok := strings.Cut(name, "@")
	if !ok {
		return "", nil
	}
	version, file, _ := strings.Cut(rest, "/")
	path, err := module.EscapePath(path)
	if err != nil {
		return "", err
	}
	if version, err = module.EscapeVersion(version); err != nil {
		return "", err
	}
	return filepath.Join(s.cache, filepath.FromSlash(path)+"@"+version, filepath.FromSlash(file)), nil
}

// moduleRoot returns the directory of a module if that is above the current directory or
// above a profile, or "".
func moduleRoot(path string, profiles []string) string {
	for _, start := range append([]string{"."}, profiles...) {
		dir, err := filepath.Abs(start)
		for last := ""; err == nil && dir != last; dir, last = filepath.Dir(dir), dir {
			if text, err := os.ReadFile(filepath.Join(dir, "go.mod")); err == nil && modfile.ModulePath(text) == path {
				return dir
			}
		}
	}
	return ""
}

// moduleCache returns the directory of the module cache, or "" if the go command fails.
func moduleCache(ctx context.Context) string {
	out, _ := gomodule.Go(ctx, ".", "env", "GOMODCACHE")
	return string(bytes.TrimSpace(out))
}
