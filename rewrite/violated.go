package rewrite

import (
	"regexp"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/rewrite/internal/violated"
	"github.com/ijongo/ijongo/rewrite/module"
)

// An Outline says what the source of a fuzz function shows of its checks, beside their names.
type Outline = violated.Outline

var mentionsViolated = regexp.MustCompile(`\bViolated(In)?\b`)

// statedChecks returns [Manifest.Checks] and [Manifest.Outlines].
func (prog *program) statedChecks() (map[string][]string, map[string]Outline) {
	hasClusterOrNodes := len(prog.harness) > 0 || prog.cfg.Nodes
	if !prog.cfg.Harness || !hasClusterOrNodes {
		return nil, nil
	}
	code := prog.loadReportingHelpers()
	usesRuntime := dependents(prog.cfg.checked.selection.listed, inRuntime)
	for _, p := range prog.cfg.checked.list {
		if usesRuntime[p.PkgPath] {
			code = append(code, p)
		}
	}
	return violated.Find(code)
}

// loadReportingHelpers type-checks the packages that may call Violated and have no types yet, such as a helper of the
// harness in another module. It leaves errors in prog.beyond.err.
func (prog *program) loadReportingHelpers() (helpers []*packages.Package) {
	typed := map[string]bool{}
	for _, p := range prog.cfg.checked.list {
		typed[p.PkgPath] = true
	}
	for p := range packages.Postorder(prog.cfg.checked.selection.listed) {
		if typed[p.PkgPath] || !importsRuntime(p) || !anyMatches(p.GoFiles, mentionsViolated) {
			continue
		}
		helper := prog.beyond.source(p.PkgPath)
		if helper != nil {
			helpers = append(helpers, helper)
		}
	}
	return helpers
}

// importsRuntime reports whether p is outside the runtime, and imports its root package, cluster or workload.
func importsRuntime(p *packages.Package) bool {
	return isInstrumentable(p) && (isHarness(p) || p.Imports[module.Runtime] != nil)
}
