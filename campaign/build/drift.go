package build

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/rewrite/module"
)

// logVersions names the releases of the Programs, and their dependencies that the harness has
// upgraded. A go get of a client library can change either, and with them what is tested.
func (p *Package) logVersions(ctx context.Context, logf func(string, ...any)) {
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
			logf("%s is built with other dependencies than its go.mod requires: %s (%s)", program, listDrifts(drifts), advice)
		}
	}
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
