package build

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/fuzz/wire"
)

// checkVersions names the releases of the Programs, and the dependencies of the servers that the harness has
// upgraded. A go get of a client library can change either, and with them what is tested. It refuses a dependency
// that a replace line takes from somewhere else, since that is other code altogether.
func (p *Package) checkVersions(ctx context.Context, dir string, logf func(string, ...any)) error {
	var warnings []byte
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
		advice := "give the harness's go.mod the same replace lines and versions as the server's"
		switch released := m.Version != "" && m.Replace == nil; {
		case !slices.Contains(programs, server): // it may be a client, whose versions do not matter
			drifts = slices.DeleteFunc(drifts, func(d module.Drift) bool { return !d.Replaced || seen[d.Path] })
		case released:
			logf("%s is at %s", server, m.Version)
			advice = fmt.Sprintf("go get those versions, which may downgrade a client library; or write %s@%s in the harness, which has no annotations", server, m.Version)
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
	return cmp.Or(wholefile.Write(filepath.Join(dir, driftFile), warnings, 0o644), logDrift(dir, logf))
}

// onPurpose is the comment of a replace line that is meant to differ from the server's.
const onPurpose = "// differs on purpose"

// refuseReplacement returns the error for a dependency that only the harness or only its server replaces so, or nil
// if that is allowed.
func (p *Package) refuseReplacement(server *module.Listed, d module.Drift) error {
	name := filepath.Join(p.Module.Dir, "go.mod")
	required, err := module.RequiredRuntime(name)
	if err != nil || !wire.HasWith(required, wire.SameReplacements) {
		return err
	}
	text, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	f, err := modfile.Parse(name, text, nil)
	if err != nil {
		return err
	}
	at, advice := f.Module.Syntax.Start, "write "+d.Line
	for _, r := range f.Replace {
		if r.Old.Path != d.Path {
			continue
		}
		if slices.ContainsFunc(r.Syntax.Suffix, func(c modfile.Comment) bool { return strings.HasPrefix(c.Token, onPurpose) }) {
			return nil
		}
		if at = r.Syntax.Start; d.Line == "" {
			advice = "delete this line"
		}
		advice += ", or end the line with " + onPurpose
	}
	return fmt.Errorf("%s:%d:%d: the harness builds %s from %s, but the go.mod of %s takes it from %s (%s)",
		name, at.Line, at.LineRune, d.Path, d.Built, server.Path, d.Required, advice)
}

// LogDrift repeats what the build of b has said about the versions of dependencies.
func (b *Binary) LogDrift(logf func(string, ...any)) error {
	return logDrift(filepath.Dir(b.Path), logf)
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
	var list []string
	for _, d := range drifts {
		list = append(list, d.String())
	}
	return strings.Join(plural.Some(list, 5), ", ")
}
