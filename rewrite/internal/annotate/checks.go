package annotate

import (
	"cmp"
	"io/fs"
	"path/filepath"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/rewrite/internal/load"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A check is an annotation that can fail a run, such as //ijon:always. If a build left one out, the tests would pass
// without evaluating it. This file makes sure that each check is either built or reported as an error.

// RefuseLostChecks turns the warnings about checks into errors, because a pass would claim that the checks hold.
func (an *Annotator) RefuseLostChecks() {
	for _, e := range an.Faults {
		if e.Warning && e.Check && an.Editable(e.Pos.Filename) {
			e.Warning = false
			e.Hint = cmp.Or(e.Hint, "a check has to take effect: include its code, or delete the check")
		}
	}
}

// onlyEventsReach reports whether the user's directive can only run under a harness of events: such a harness is
// being built, and no test below the main module's directory uses a cluster. The search includes nested modules,
// because the harness of a cluster is often a separate module inside the server's directory.
func (rg *Registry) onlyEventsReach(d *annot.Directive) bool {
	buildsEvents := rg.Config.Harness && rg.HasEvents
	buildsCluster := len(rg.Harness) > 0
	if !buildsEvents || buildsCluster || !rg.Editable(d.Pos.Filename) {
		return false
	}
	rg.Config.LookedBeyond = true
	hasCluster := false
	err := filepath.WalkDir(rg.Main.Dir, func(name string, entry fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		isHidden := name != rg.Main.Dir && modfiles.IsHidden(entry.Name())
		if entry.IsDir() && isHidden {
			return fs.SkipDir // as the go command does
		}
		if !hasCluster && gocode.IsTestFile(name) {
			hasCluster = load.Mentions(name, module.Runtime+`/cluster"`)
		}
		return nil
	})
	return err == nil && !hasCluster // copying the module reports the error
}

// markIfCheck sets Check in the faults of a directive if the directive is a check, and returns the faults.
func markIfCheck(d *annot.Directive, faults annot.Errors) annot.Errors {
	for _, e := range faults {
		e.Check = e.Check || d.IsCheck()
	}
	return faults
}
