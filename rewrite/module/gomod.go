package module

import (
	"errors"
	"go/version"
	"io/fs"
	"path"
	"path/filepath"
	"slices"

	"golang.org/x/mod/modfile"
)

// Require lets the modules of the copy require the runtime and the package that tells
// it what was injected, and adds both. With share the runtime is not in the copy.
func (c *Copy) Require(runtime []Source, injected []byte, share bool) (err error) {
	top := c.TopFolder() + "/"
	rt, in := &Module{Path: Runtime, at: top + Runtime}, &Module{Path: Injected, at: top + Injected}
	c.added = []*Module{rt, in}
	runtime = append(runtime, Source{"go.mod", c.addedGoMod(Runtime)})
	inject := []Source{{"go.mod", c.addedGoMod(Injected, Runtime)}, {"injected.go", injected}}
	if share && !c.vendored {
		if c.shared, err = c.newShared(runtime); err != nil {
			return err
		}
		rt.at = filepath.ToSlash(c.shared.dir)
	} else {
		c.putAll(rt.at, runtime)
	}
	c.putAll(in.at, inject)
	gomod, err := c.mainGoMod()
	if err != nil {
		return err
	}
	for _, m := range c.deps {
		if err := c.requireIn(m); err != nil {
			return err
		}
	}
	switch {
	case c.work != nil:
		return c.workFile()
	case c.vendored:
		return c.vendor(gomod, runtime, inject)
	}
	return nil
}

func (c *Copy) putAll(at string, files []Source) {
	for _, f := range files {
		c.Put(path.Join(at, f.Name), f.Data)
	}
}

// lowest is what go mod tidy writes for a module that has no version. Other modules than the main
// one require that, or the go command would want to raise it there.
const lowest = "v0.0.0-00010101000000-000000000000"

// addedGoMod is the go.mod of an added module. What it requires is replaced.
func (c *Copy) addedGoMod(module string, requires ...string) []byte {
	text := "module " + module + "\n\ngo " + c.runtimeGo() + "\n"
	for _, r := range requires {
		text += "\nrequire " + r + " " + lowest + "\n"
	}
	return []byte(text)
}

// mainGoMod adds the requirement and the replacements, and keeps relative
// replacements valid.
func (c *Copy) mainGoMod() (*modfile.File, error) {
	f, err := parseGoMod(filepath.Join(c.Main.Dir, "go.mod"))
	if err != nil {
		return nil, err
	}
	if err := c.checkRuntime(f); err != nil {
		return nil, err
	}
	c.moved = map[string]string{}
	for _, r := range slices.Clone(f.Replace) {
		if r.Old.Path == Runtime {
			if err := f.DropReplace(r.Old.Path, r.Old.Version); err != nil {
				return nil, err
			}
			continue
		}
		path := c.movedReplace(r, c.Main)
		c.moved[r.New.Path] = path
		if err := f.AddReplace(r.Old.Path, r.Old.Version, path, r.New.Version); err != nil {
			return nil, err
		}
	}
	c.addRequires(f, "v0.0.0")
	for _, m := range slices.Concat(c.added, c.deps) {
		if leadsTo(f, m) {
			continue
		}
		if err := f.AddReplace(m.Path, m.Version, m.seenFrom(""), ""); err != nil {
			return nil, err
		}
	}
	return f, c.putModFile("go.mod", f)
}

// leastGo is the first language version with type aliases, which injected code has. Older code means the same in it.
const leastGo = "1.9"

func tooOld(goVersion string) bool { return version.Compare("go"+goVersion, "go"+leastGo) < 0 }

func (c *Copy) putModFile(name string, f *modfile.File) error {
	if f.Go != nil && tooOld(f.Go.Version) {
		if err := f.AddGoStmt(leastGo); err != nil {
			return err
		}
	}
	f.Cleanup()
	data, err := f.Format()
	c.Put(name, data)
	return err
}

// leadsTo reports whether a replacement in f leads to the copy of m.
func leadsTo(f *modfile.File, m *Module) bool {
	return slices.ContainsFunc(f.Replace, func(r *modfile.Replace) bool {
		return r.Old.Path == m.Path && r.Old.Version == "" && r.New.Version == "" && path.Clean(r.New.Path) == m.at
	})
}

func (c *Copy) addRequires(f *modfile.File, version string) {
	for _, m := range c.added {
		if !slices.ContainsFunc(f.Require, func(r *modfile.Require) bool { return r.Mod.Path == m.Path }) {
			f.AddNewRequire(m.Path, version, false)
		}
	}
}

// movedReplace is the target of a replacement in a module as seen from its
// copy: a relative path that leaves what is copied means another directory from
// there.
func (c *Copy) movedReplace(r *modfile.Replace, m *Module) string {
	if r.New.Version != "" || filepath.IsAbs(r.New.Path) {
		return r.New.Path
	}
	target := filepath.Join(m.Dir, filepath.FromSlash(r.New.Path))
	if inside(m.Dir, target) || c.nested(m) && inside(c.Main.Dir, target) {
		return r.New.Path
	}
	return fromFolder(filepath.Join(c.out, filepath.FromSlash(m.at)), target)
}

// requireIn adds the requirements to the go.mod of a module beside the main one.
// The go command reads replacements there only when it builds that module for
// itself.
func (c *Copy) requireIn(m *Module) error {
	f, err := parseGoMod(filepath.Join(m.Dir, "go.mod"))
	if errors.Is(err, fs.ErrNotExist) { // from before modules: the go command makes one up
		f = &modfile.File{Syntax: new(modfile.FileSyntax)}
		err = f.AddModuleStmt(m.Path)
	}
	if err != nil {
		return err
	}
	for _, r := range slices.Clone(f.Replace) {
		if err := f.AddReplace(r.Old.Path, r.Old.Version, c.movedReplace(r, m), r.New.Version); err != nil {
			return err
		}
	}
	c.addRequires(f, lowest)
	for _, a := range c.added {
		if err := f.AddReplace(a.Path, "", a.seenFrom(m.at), ""); err != nil {
			return err
		}
	}
	return c.putModFile(path.Join(m.at, "go.mod"), f)
}
