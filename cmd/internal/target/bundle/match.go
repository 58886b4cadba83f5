package bundle

import (
	"fmt"
	"go/build"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// Match returns the packages that patterns name. These mean what they did where the bundle
// was made, except that ./... is everything, and so is . unless that package is in the bundle.
// A package's directory in the bundle names it too.
func (b *Bundle) Match(patterns ...string) ([]*Package, error) {
	chosen := make(map[*Package]bool)
	for _, pattern := range patterns {
		found := ordered.Filter(b.Packages, func(p *Package) bool { return p.matches(pattern) })
		if pattern == "./..." || pattern == "all" || pattern == "work" || pattern == "." && len(found) == 0 {
			found = b.Packages
		}
		if len(found) == 0 {
			return nil, fmt.Errorf("%s: not in the bundle %s (it has %s)", pattern, b.Dir, b.names())
		}
		for _, p := range found {
			chosen[p] = true
		}
	}
	return ordered.Filter(b.Packages, func(p *Package) bool { return chosen[p] }), nil
}

func (p *Package) matches(pattern string) bool {
	if abs, err := filepath.Abs(pattern); err == nil && abs == p.Dir {
		return true
	}
	name := p.ImportPath
	if build.IsLocalImport(pattern) {
		name, pattern = path.Clean(p.Local), path.Clean(pattern)
	}
	// As for the go command, x/... includes x.
	expr := strings.NewReplacer(`/\.\.\.`, `(/.*)?`, `\.\.\.`, `.*`).Replace(regexp.QuoteMeta(pattern))
	matches, _ := regexp.MatchString("^"+expr+"$", name) // invalid UTF-8 matches nothing
	return matches
}

func (b *Bundle) names() string {
	var names []string
	for _, p := range b.Packages {
		names = append(names, p.ImportPath)
	}
	return strings.Join(names, ", ")
}

// Owner returns the package to which a stored input belongs. Any of the arguments may be
// unknown, and dir, the package's directory, may be that of another machine.
func (b *Bundle) Owner(importPath, dir, target string) (*Package, error) {
	found := slices.DeleteFunc(slices.Clone(b.Packages), func(p *Package) bool {
		return p.Fuzz == nil || importPath != "" && p.ImportPath != importPath || target != "" && !slices.Contains(p.Fuzz.Targets, target)
	})
	if len(found) > 1 {
		found = slices.DeleteFunc(found, func(p *Package) bool {
			return !strings.HasSuffix(filepath.ToSlash(dir), "/"+p.ImportPath) && !strings.HasSuffix(filepath.ToSlash(dir), "/"+path.Clean(p.Local))
		})
	}
	if len(found) != 1 {
		what := strings.TrimSpace(importPath + " " + target)
		return nil, fmt.Errorf("the bundle %s has no single fuzz function %s (it has packages %s)", b.Dir, what, b.names())
	}
	return found[0], nil
}
