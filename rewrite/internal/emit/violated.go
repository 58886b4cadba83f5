package emit

import (
	"regexp"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/internal/violated"
	"github.com/ijongo/ijongo/rewrite/manifest"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
)

var mentionsViolated = regexp.MustCompile(`\bViolated(In)?\b`)

// statedChecks returns [Manifest.Checks] and [Manifest.Outlines].
func (em *Emitter) statedChecks() (map[string][]string, map[string]manifest.Outline) {
	hasClusterOrNodes := len(em.Harness) > 0 || em.Config.Nodes
	if !em.Config.Harness || !hasClusterOrNodes {
		return nil, nil
	}
	code := em.loadReportingHelpers()
	usesRuntime := load.Dependents(em.Config.Checked.Selection.Listed, typecheck.InRuntime)
	for _, p := range em.Config.Checked.List {
		if usesRuntime[p.PkgPath] {
			code = append(code, p)
		}
	}
	return violated.Find(code)
}

// loadReportingHelpers type-checks the packages that may call Violated and have no types yet, such as a helper of the
// harness in another module. It leaves errors in prog.beyond.err.
func (em *Emitter) loadReportingHelpers() (helpers []*packages.Package) {
	typed := map[string]bool{}
	for _, p := range em.Config.Checked.List {
		typed[p.PkgPath] = true
	}
	for p := range packages.Postorder(em.Config.Checked.Selection.Listed) {
		if typed[p.PkgPath] || !importsRuntime(p) || !load.AnyMatches(p.GoFiles, mentionsViolated) {
			continue
		}
		helper := em.Beyond.Source(p.PkgPath)
		if helper != nil {
			helpers = append(helpers, helper)
		}
	}
	return helpers
}

// importsRuntime reports whether p is outside the runtime, and imports its root package, cluster or workload.
func importsRuntime(p *packages.Package) bool {
	return load.IsInstrumentable(p) && (load.IsHarness(p) || p.Imports[module.Runtime] != nil)
}
