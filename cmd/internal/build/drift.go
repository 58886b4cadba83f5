package build

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
	"github.com/ijongo/ijongo/internal/gobuild/shipped"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// checkVersions names the releases of the Programs, and the dependencies of the servers that the harness has
// upgraded. A go get of a client library can change either, and with them what is tested. It refuses a dependency
// that a replace line takes from somewhere else, since that is other code altogether. For local servers that
// the harness follows, it passes on the notes of the plan instead.
func (p *Package) checkVersions(ctx context.Context, dir string, logf func(string, ...any)) error {
	plan, err := shipped.For(ctx, p.Dir)
	if err != nil {
		return err
	}
	if plan.Outdated {
		logf("the harness's go.mod is behind the server's (for go vet and editors, repeat any new replace line and run %s mod tidy)", goenv.GoIn(p.Module.Dir))
	}
	var warnings []byte
	for _, note := range plan.Notes {
		warnings = fmt.Appendln(warnings, note)
	}
	programs, seen := p.RequiredPrograms(), map[string]bool{}
	for _, server := range slices.Concat(programs, p.imports) {
		if !p.Simulated || slices.Contains(p.OwnPrograms(), server) {
			continue
		}
		m, drifts, err := module.Drifted(ctx, p.Dir, server)
		if err != nil { // the build may succeed all the same
			logf("cannot check the dependencies of %s: %v", server, err)
			continue
		}
		if isLocal := m.Replace != nil && m.Replace.Version == ""; isLocal && plan.Followed {
			continue
		}
		advice := "give the harness's go.mod the same replace lines and versions as the server's"
		switch released := m.Version != "" && m.Replace == nil; {
		case !slices.Contains(programs, server): // it may be a client, whose versions do not matter
			drifts = slices.DeleteFunc(drifts, func(d module.Drift) bool { return !d.Replaced || seen[d.Path] })
		case released:
			logf("%s is at %s", server, m.Version)
			advice = fmt.Sprintf("go get those versions in the harness's module, which may downgrade a client library; or write %s@%s in the harness, which has no annotations", server, m.Version)
		}
		for _, d := range drifts {
			if seen[d.Path] = true; d.Replaced {
				err = errors.Join(err, p.refuseReplacement(m, d))
			}
		}
		if err != nil {
			return err
		}
		if len(drifts) > 0 {
			warnings = fmt.Appendf(warnings, "%s is built with other dependencies than its go.mod requires: %s (%s)\n", server, listDrifts(drifts), advice)
		}
	}
	logLines(warnings, logf)
	return wholefile.Write(filepath.Join(dir, driftFile), warnings, 0o644)
}

// refuseReplacement returns the error for a dependency that only the harness or only its server replaces so, or nil
// if that is allowed.
func (p *Package) refuseReplacement(server *module.Listed, d module.Drift) error {
	f, err := modfiles.Parse(filepath.Join(p.Module.Dir, "go.mod"))
	if err != nil {
		return err
	}
	at, advice := f.Module.Syntax, "write "+d.Line
	for _, r := range f.Replace {
		if r.Old.Path != d.Path {
			continue
		}
		if shipped.IsOnPurpose(r.Syntax) {
			return nil
		}
		if at = r.Syntax; d.Line == "" {
			advice = "delete this line"
		}
		advice += ", or end the line with // " + shipped.OnPurpose
	}
	return fmt.Errorf("%s: the harness builds %s from %s, but the go.mod of %s takes it from %s (%s)",
		modfiles.Position(f, at), d.Path, d.Built, server.Path, d.Required, advice)
}

// LogDrift repeats what the build of b has said about the versions of dependencies.
func (b *Binary) LogDrift(logf func(string, ...any)) error {
	warnings, err := os.ReadFile(filepath.Join(filepath.Dir(b.Path), driftFile))
	logLines(warnings, logf)
	return err
}

func logLines(text []byte, logf func(string, ...any)) {
	for line := range strings.Lines(string(text)) {
		logf("%s", strings.TrimSpace(line))
	}
}

func listDrifts(drifts []module.Drift) string {
	return strings.Join(plural.Some(ordered.Map(drifts, module.Drift.String), 5), ", ")
}
