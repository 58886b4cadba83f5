package shipped

import (
	"bytes"
	"context"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"golang.org/x/mod/module"
	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A part is a module in a build.
type part struct {
	*packages.Module
	source   module.Version             // where its code comes from: a release, or an absolute directory without a version
	packages map[string]*golist.Package // by import path
}

// parts are the modules of a build, by path.
type parts map[string]*part

// A missingPackage is the error of go list for a package that it has not found.
type missingPackage struct{ Pos, Err string }

// at returns m as an error. Its position is relative to dir, where go list has run. Its advice, such as go get,
// is rewritten to apply to the module in root.
func (m *missingPackage) at(dir, root string) error {
	text := goenv.Relocate(m.Err, root)
	if m.Pos != "" {
		text = modfiles.Resolve(dir, m.Pos) + ": " + text
	}
	return errors.New(text)
}

const fields = "-json=ImportPath,Dir,Module,Error,GoFiles,CgoFiles,CFiles,CXXFiles,MFiles,HFiles,FFiles,SFiles,SysoFiles,EmbedFiles"

// listParts returns the modules from which the go command builds the packages in paths. Top is the root of a module
// or workspace. If packages cannot be found, missing describes one of them. The build reports their other errors.
func listParts(ctx context.Context, env goenv.Env, top string, paths []string) (list parts, missing *missingPackage, err error) {
	if env.Flag("mod") == "mod" { // which would change the user's files
		env = env.WithFlags("-mod=readonly")
	}
	type listedPackage struct {
		golist.Package
		Error *missingPackage
	}
	args := append([]string{"list", "-e", "-deps", "-pgo=off", fields, "--"}, paths...)
	listed, err := goenv.Decode[listedPackage](env.Go(ctx, top, args...))
	list = parts{}
	for _, p := range listed {
		if isTool(p.ImportPath) {
			continue
		}
		m := p.Module
		if m == nil { // the package is missing, or in the standard library
			if p.Dir == "" {
				missing = p.Error
			}
			continue
		}
		if list[m.Path] == nil {
			list[m.Path] = &part{Module: m, source: sourceOf(m, top), packages: map[string]*golist.Package{}}
		}
		list[m.Path].packages[p.ImportPath] = &p.Package
	}
	return list, missing, err
}

func sourceOf(m *packages.Module, top string) module.Version {
	switch {
	case m.Main:
		return module.Version{Path: m.Dir}
	case m.Replace != nil:
		return modfiles.Target(top, module.Version{Path: m.Replace.Path, Version: m.Replace.Version})
	}
	return module.Version{Path: m.Path, Version: m.Version}
}

func (list parts) sorted() []*part {
	return slices.SortedFunc(maps.Values(list), ordered.By(func(a *part) string { return a.Path }))
}

// dirs returns the directories that have files of the build, outside the module cache.
func (list parts) dirs() (dirs []string) {
	for _, p := range list {
		if golist.InCache(p.Module) {
			continue
		}
		for _, pkg := range p.packages {
			dirs = append(dirs, pkg.Dir)
			for _, name := range pkg.EmbedFiles {
				dirs = append(dirs, filepath.Dir(filepath.Join(pkg.Dir, name)))
			}
		}
	}
	return dirs
}

// isVendored reports whether the code is in a vendor directory, in which case go list gives the module no directory.
func (p *part) isVendored() bool { return p.Dir == "" }

// isRelease reports whether the code comes from a version of the module itself, and not from a fork or a directory.
func (p *part) isRelease() bool { return p.source.Path == p.Path }

// describe names the source as the go.mod in dir would.
func (p *part) describe(dir string) string {
	if p.isRelease() {
		return p.source.Version
	}
	if rel, err := filepath.Rel(dir, p.source.Path); err == nil {
		return filepath.ToSlash(rel)
	}
	return p.source.String()
}

// hasSourceOf reports whether both parts come from the same release or directory.
func (p *part) hasSourceOf(other *part) bool {
	if p.source == other.source {
		return true
	}
	isDirectory := p.source.Version == ""
	return isDirectory && modfiles.Same(p.source.Path, other.source.Path)
}

// hasCodeOf reports whether the packages that both parts have consist of the same files. They may differ although the
// source is the same, because a vendor directory may be edited or out of date.
func (p *part) hasCodeOf(other *part) bool {
	haveGoLines := p.GoVersion != "" && other.GoVersion != ""
	if haveGoLines && p.GoVersion != other.GoVersion { // the go line can change the meaning of the same files
		return false
	}
	for path, pkg := range p.packages {
		if twin := other.packages[path]; twin != nil && !sameFiles(pkg, twin) {
			return false
		}
	}
	return true
}

func sameFiles(a, b *golist.Package) bool {
	if a.Dir == b.Dir {
		return true
	}
	differs := func(name string) bool {
		x, errX := os.ReadFile(filepath.Join(a.Dir, name))
		y, errY := os.ReadFile(filepath.Join(b.Dir, name))
		return errX != nil || errY != nil || !bytes.Equal(x, y)
	}
	return slices.Equal(a.Files(), b.Files()) && !slices.ContainsFunc(a.Files(), differs)
}
