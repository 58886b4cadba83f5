package suggest

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/rewrite"
	ijon "github.com/ijongo/ijongo/runtime"
)

// mostUnseen is how many writes a suggested watch may miss. Every build warns of each.
const mostUnseen = 3

// check leaves out what cannot be instrumented, such as a field whose writes cannot be seen.
func (o Options) check(ctx context.Context, loaded *rewrite.Loaded, dir string, patterns []string, list []Suggestion) (good []Suggestion, err error) {
	temp, err := os.MkdirTemp("", "ijongo-suggest-")
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temp)) }()
	name, text := filepath.Join(temp, "suggested.ijon"), Sidecar(list)
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		return nil, err
	}
	p, err := loaded.NewPlan(ctx, rewrite.Config{
		Dir: dir, Patterns: patterns, Sidecars: slices.Concat(o.Sidecars, []string{name}), Target: ijon.Files,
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
	return slices.DeleteFunc(slices.Clone(list), func(s Suggestion) bool {
		if s.field != nil && s.field.setter == nil && p.Unseen(s.Package, s.field.owner, s.field.Name()) > mostUnseen {
			return true
		}
		return slices.ContainsFunc(s.lines(), func(line string) bool { return bad[line] })
	}), nil
}
