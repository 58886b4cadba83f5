package rewrite

import (
	"context"
	"fmt"
	goformat "go/format"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/textfile"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/rewrite/internal/load"
)

// Expand is the instrumented source of one file as a person would read it: the
// file of the copy without the line directives that lead back, and gofmt-ed.
//
// A file of a directory is seen from its own module. One of a dependency is named
// by import path, such as example.com/p/f.go, and is seen from that of c.Dir.
// The patterns of c are not looked at.
func Expand(ctx context.Context, c Config, name string) ([]byte, error) {
	if path.Ext(name) != ".go" {
		return nil, fmt.Errorf("%s is not a Go file", name)
	}
	is, err := aimAtFile(&c, name)
	if err != nil {
		return nil, err
	}
	c.Expanded = path.Base(filepath.ToSlash(name))
	p, err := NewPlan(ctx, c)
	if err != nil {
		return nil, err
	}
	if err := p.Err(); err != nil {
		return nil, err
	}
	for _, q := range slices.Concat(p.passes.Pkgs, p.passes.TestPkgs) {
		for _, f := range q.Edited() {
			if is(f) && f.AST != nil {
				return goformat.Source(f.Bytes(nil))
			}
		}
	}
	return nil, fmt.Errorf("%s is not instrumented: %s", name, p.why(name))
}

// aimAtFile lets c select the package of a file, with those that sidecars annotate,
// and returns what recognises the file.
func aimAtFile(c *Config, name string) (is func(*load.File) bool, err error) {
	onDisk := modfiles.Resolve(c.Dir, name)
	_, err = os.Stat(onDisk)
	switch {
	case err == nil:
		c.Dir, c.Patterns = filepath.Dir(onDisk), []string{"."}
		is = func(f *load.File) bool { return modfiles.Same(f.Name, onDisk) }
	case filepath.IsAbs(name) || strings.HasPrefix(name, ".") || fspath.IsDir(filepath.Dir(onDisk)):
		return nil, fmt.Errorf("%s: no such file", name)
	default:
		c.Patterns = []string{path.Dir(name)}
		is = func(f *load.File) bool { return f.Pkg.PkgPath+"/"+filepath.Base(f.Name) == name }
	}
	return is, addAnnotatedPackages(c)
}

// addAnnotatedPackages adds the packages of the sidecars to the patterns. What is
// wrong with the files is found later.
func addAnnotatedPackages(c *Config) error {
	for _, name := range c.Sidecars {
		src, err := textfile.Read(name, textfile.MaxSize)
		if err != nil {
			return err
		}
		s, _ := annot.ParseSidecar(name, src)
		for _, sp := range s.Packages {
			c.Patterns = append(c.Patterns, strings.TrimSuffix(sp.Path, "_test"))
		}
	}
	return nil
}

// why says why a file has no place in the plan.
func (p *Plan) why(name string) string {
	base := path.Base(filepath.ToSlash(name))
	for _, s := range p.Skipped {
		if path.Base(s.File) == base {
			return s.Reason
		}
	}
	return "its package does not have it"
}
