package build

import (
	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// refuseStrayChecks returns an error for a check in a sidecar beside a package that the harness imports.
// Vet accepts such a sidecar, but no search uses it unless that package is a harness itself.
func (p *Package) refuseStrayChecks(l *golist.Listing) error {
	for _, q := range l.Built() {
		if q.Module == nil || !q.Module.Main || q.Dir == p.Dir {
			continue
		}
		check, err := firstCheckBeside(q.Dir)
		if err != nil {
			return err
		}
		if check == nil {
			continue
		}
		other := &Package{Dir: q.Dir, ImportPath: q.Path(), TestGoFiles: q.TestGoFiles, XTestGoFiles: q.XTestGoFiles}
		if err := other.Scan(); err != nil {
			return err
		}
		if len(other.Targets) == 0 {
			return annot.Errors{annot.ErrorAt(check.Pos, "move the file there, or choose the sidecars with -annotations",
				"the check is left out, because its sidecar is not beside the harness")}
		}
	}
	return nil
}

// firstCheckBeside returns the first check in the sidecars of a directory, or nil.
func firstCheckBeside(dir string) (*annot.Directive, error) {
	names, err := buildid.Sidecars(dir)
	if err != nil {
		return nil, err
	}
	for _, name := range names {
		sidecar, err := buildid.ReadSidecar(name)
		if err != nil {
			return nil, err
		}
		directives := sidecar.Directives()
		if check := ordered.Find(directives, (*annot.Directive).IsCheck); check != nil {
			return check, nil
		}
	}
	return nil, nil
}
