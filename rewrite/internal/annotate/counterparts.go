package annotate

import (
	"slices"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/rewrite/internal/load"
)

// Counterparts returns the packages outside the patterns without which an annotation would be incomplete.
// For the build of a harness it returns only packages that this links.
func (an *Annotator) Counterparts() (paths []string) {
	paths = an.withMissingStages()
	if !an.Config.Harness {
		paths = slices.Concat(paths, an.withMissingHalves(), an.possibleWriters())
	}
	isMatched := func(path string) bool {
		return slices.Contains(an.Config.Checked.Selection.Roots, path) || slices.Contains(an.Config.Patterns, path)
	}
	return slices.DeleteFunc(paths, isMatched)
}

// withMissingHalves returns the packages that complete a pair of //ijon:eventually NAME and //ijon:fulfill NAME,
// of which the plan has only one half.
func (an *Annotator) withMissingHalves() (paths []string) {
	for _, pair := range an.Registry.Annotations.implications {
		for _, verb := range []annot.Verb{annot.Eventually, annot.Fulfill} {
			hasHalf := slices.ContainsFunc(pair.parts, func(p implicationPart) bool { return p.Verb == verb })
			if !hasHalf {
				paths = append(paths, an.Beyond.WithDirective(verb, pair.parts[0].Name)...)
			}
		}
	}
	return paths
}

// possibleWriters returns the packages that may write a watched field for which the plan has found no write, and
// all that can write the field of a check.
func (an *Annotator) possibleWriters() (paths []string) {
	for _, w := range an.Watcher.watches {
		needsAll := w.check && !w.inTest && w.field().IsExported()
		if w.writes > 0 && !needsAll {
			continue
		}
		mayWrite := func(p *packages.Package) bool {
			return p.Imports[w.Pkg.PkgPath] != nil && (needsAll || load.AnyMatches(p.GoFiles, w.mention()))
		}
		paths = append(paths, an.Beyond.Find(mayWrite)...)
	}
	return paths
}

// withMissingStages returns the packages that have what suspicions name, and that the plan lacks. The build of a
// harness gets only those that it links.
func (an *Annotator) withMissingStages() (paths []string) {
	missing, sel := &an.Stager.Suspicions, an.Config.Checked.Selection
	if len(missing.missingPlaces)+len(missing.missingFunctions) == 0 {
		return nil
	}
	for p := range packages.Postorder(sel.Listed) {
		if load.IsInstrumentable(p) && !load.IsTestOnly(p) && !sel.Has(p.PkgPath) && missing.areIn(p) {
			paths = append(paths, p.PkgPath)
		}
	}
	if len(paths) > 0 || an.Config.Harness {
		return paths
	}
	paths = an.Beyond.Find(missing.areIn)
	for _, stage := range missing.missingPlaces {
		paths = append(paths, an.Beyond.WithAny(isPlaceOf(stage))...) // also in test files
	}
	return paths
}
