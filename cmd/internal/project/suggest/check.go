package suggest

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/rewrite/typecheck"
	ijon "github.com/ijongo/ijongo/runtime"
)

// check leaves out what cannot be instrumented. It replaces a watch of which each build would warn.
func (o Options) check(ctx context.Context, loaded *typecheck.Loaded, dir string, patterns []string, list []Suggestion) (good []Suggestion, err error) {
	temp, err := lease.Temp("suggest")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, temp.Remove()) }()
	name, text := filepath.Join(temp.Dir, "candidates.ijon"), Sidecar(list)
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		return nil, err
	}
	p, err := rewrite.NewPlan(ctx, rewrite.Config{
		Loaded: loaded,
		Dir:    dir, Patterns: patterns, Sidecars: slices.Concat(o.Sidecars, []string{name}), Target: ijon.Files,
		NoCounters: true, Compiler: o.Compiler,
	})
	if err != nil {
		return nil, err
	}
	lines := strings.Split(text, "\n")
	bad := map[string]bool{}
	directives, _ := p.Directives()
	for _, d := range directives {
		if d.Pos.Filename == name && d.Status != rewrite.Injected {
			bad[lines[d.Pos.Line-1]] = true
		}
	}
	for _, e := range p.Faults {
		if e.Pos.Filename == name && e.Pos.Line > 0 {
			bad[lines[e.Pos.Line-1]] = true
		}
	}
	replaced := false
	for _, s := range list {
		switch {
		case slices.ContainsFunc(s.lines(), func(line string) bool { return bad[line] }):
		case !s.watches() || !s.warns(p, loaded.Packages):
			good = append(good, s)
		case s.unwatched != nil:
			good, replaced = append(good, *s.unwatched), true
		}
	}
	if replaced {
		return o.check(ctx, loaded, dir, patterns, good)
	}
	return good, nil
}
