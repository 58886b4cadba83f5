package deps

import (
	"context"
	"slices"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// A System is the code of some servers, without utilities.
type System struct {
	// Packages are the servers' and those that they import, directly or not: all of their own
	// modules, and the others that are not reached through a utility.
	Packages []string

	// Wrapped are the imports of each server that is only a main package around other modules.
	Wrapped []string

	// Own has the modules of the servers and of Wrapped.
	Own map[string]bool

	// Modules are those of the servers alone.
	Modules []string
}

// Find returns the system whose servers are the packages that patterns match.
func Find(ctx context.Context, dir string, patterns []string) (System, error) {
	args := append([]string{"list", "-deps", "-json=ImportPath,Name,DepOnly,Imports,CgoFiles,Module", "--"}, patterns...)
	all, err := goenv.Decode[*golist.Package](module.Go(ctx, dir, args...))
	return systemOf(all, isNamed), err
}

// isNamed reports whether a pattern of go list matches p.
func isNamed(p *golist.Package) bool { return !p.DepOnly }

// Of is like Find, for servers that a listing has.
func Of(l *golist.Listing, servers []string) System {
	return systemOf(l.Closure(servers), func(p *golist.Package) bool { return slices.Contains(servers, p.ImportPath) })
}

// systemOf takes packages that each come after their imports.
func systemOf(all []*golist.Package, isServer func(*golist.Package) bool) System {
	all = slices.DeleteFunc(all, func(p *golist.Package) bool { return p.Module == nil || p.Module.Path == module.Runtime })
	s, reached := System{Own: map[string]bool{}}, map[string]bool{}
	var libraries []*golist.Package
	for _, p := range all {
		if isServer(p) {
			s.Own[p.Module.Path], reached[p.ImportPath] = true, true
			s.Modules = append(s.Modules, p.Module.Path)
			libraries = append(libraries, wrapped(p, all)...)
		}
	}
	for _, p := range slices.Backward(all) {
		if reached[p.ImportPath] && (s.Own[p.Module.Path] || matters(p)) {
			s.Packages = append(s.Packages, p.ImportPath)
			for _, path := range p.Imports {
				reached[path] = true
			}
		}
	}
	slices.Reverse(s.Packages)
	for _, p := range libraries {
		s.Own[p.Module.Path], s.Wrapped = true, append(s.Wrapped, p.ImportPath)
	}
	s.Wrapped = ordered.Distinct(s.Wrapped)
	return s
}

func matters(p *golist.Package) bool { return len(p.CgoFiles) == 0 && !gocode.IsUtility(p.ImportPath) }

// wrapped returns the imports that matter of a main package that has none from its own module.
func wrapped(p *golist.Package, all []*golist.Package) (libraries []*golist.Package) {
	if p.Name != "main" {
		return nil
	}
	for _, q := range all {
		switch {
		case !slices.Contains(p.Imports, q.ImportPath):
		case q.Module.Path == p.Module.Path:
			return nil
		case matters(q):
			libraries = append(libraries, q)
		}
	}
	return libraries
}
