package rewrite

import (
	"regexp"
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/rewrite/internal/violated"
	"github.com/ijongo/ijongo/rewrite/module"
)

var mentionsViolated = regexp.MustCompile(`\bViolated(In)?\b`)

// statedChecks returns [Manifest.Checks].
func (prog *program) statedChecks() map[string][]string {
	if !prog.cfg.Harness || len(prog.harness) == 0 && !prog.cfg.Nodes {
		return nil
	}
	var code []*packages.Package
	typed := map[string]bool{}
	for _, p := range prog.cfg.checked.list {
		typed[p.PkgPath] = true
	}
	usesRuntime := map[string]bool{}
	for p := range packages.Postorder(prog.cfg.checked.selection.listed) {
		isUser := mayInstrument(p) == nil && (isHarness(p) || p.Imports[module.Runtime] != nil)
		if isUser && !typed[p.PkgPath] && anyMatches(p.GoFiles, mentionsViolated) { // a helper in another module
			code = append(code, prog.beyond.source(p.PkgPath))
		}
		for _, q := range p.Imports {
			isUser = isUser || usesRuntime[q.PkgPath]
		}
		usesRuntime[p.PkgPath] = usesRuntime[p.PkgPath] || isUser
	}
	for _, p := range prog.cfg.checked.list {
		if p.Module.Main || usesRuntime[p.PkgPath] {
			code = append(code, p)
		}
	}
	return violated.Names(slices.DeleteFunc(code, func(p *packages.Package) bool { return p == nil })) // beyond has the error
}
