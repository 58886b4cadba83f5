package build

import (
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/rewrite/module"
)

// checkVersions names the releases of the Programs, and their dependencies that the harness has
// upgraded. A go get of a client library can change either, and with them what is tested.
func (p *Package) checkVersions(ctx context.Context, dir string, logf func(string, ...any)) error {
	var warnings []byte
	own := p.OwnPrograms()
	for _, program := range p.RequiredPrograms() {
		if slices.Contains(own, program) {
			continue
		}
		m, drifts, err := module.Drifted(ctx, p.Dir, program)
		if err != nil { // the build may succeed all the same
			logf("cannot check the dependencies of %s: %v", program, err)
			continue
		}
		advice := "go get those versions, which may downgrade a client library"
		if m.Version != "" && m.Replace == nil {
			logf("%s is at %s", program, m.Version)
			advice += fmt.Sprintf("; or write %s@%s in the harness, which has no annotations", program, m.Version)
		} else {
			advice = "give the harness's go.mod the same replace lines and versions as the server's"
		}
		if len(drifts) > 0 {
			warnings = fmt.Appendf(warnings, "%s is built with other dependencies than its go.mod requires: %s (%s)\n", program, listDrifts(drifts), advice)
		}
	}
	return cmp.Or(wholefile.Write(filepath.Join(dir, driftFile), warnings, 0o644), logDrift(dir, logf))
}

// logDrift repeats the warnings of the build in dir.
func logDrift(dir string, logf func(string, ...any)) error {
	warnings, err := os.ReadFile(filepath.Join(dir, driftFile))
	for line := range strings.Lines(string(warnings)) {
		logf("%s", strings.TrimSpace(line))
	}
	return err
}

func listDrifts(drifts []module.Drift) string {
	const most = 5
	var list []string
	for _, d := range drifts[:min(most, len(drifts))] {
		list = append(list, d.String())
	}
	if len(drifts) > most {
		list = append(list, fmt.Sprintf("and %d more", len(drifts)-most))
	}
	return strings.Join(list, ", ")
}
