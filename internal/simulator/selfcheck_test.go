package simulator

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

// seenBinary builds the program in _seen with the simulator.
func seenBinary(t *testing.T) string {
	overlay, env, err := Prepare(t.Context(), ".")
	if err != nil {
		t.Fatal(err)
	}
	binary, err := buildSeen(goenv.Env(env).Context(t.Context()), t.TempDir(), overlay)
	if err != nil {
		t.Fatal(err)
	}
	return binary
}

// asUnknown treats every release as unknown during a test. It returns a context with an empty cache of overlays, and
// the warnings that are given in that context.
func asUnknown(t *testing.T) (context.Context, *[]string) {
	compiled, err := goenv.Env{}.Go(t.Context(), ".", "env", "GOCACHE")
	if err != nil {
		t.Fatal(err)
	}
	newest = "go1.25"
	t.Cleanup(func() { newest = NewestGo })
	warnings := new([]string)
	ctx := goenv.Env{"XDG_CACHE_HOME=" + t.TempDir(), "GOCACHE=" + strings.TrimSpace(string(compiled))}.Context(t.Context())
	return goenv.WithWarnings(ctx, func(text string) { *warnings = append(*warnings, text) }), warnings
}

// TestUnknownGo_Slow checks that a release on which the patches work is admitted with a warning.
func TestUnknownGo_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	eachGo(t, func(t *testing.T) {
		ctx, warnings := asUnknown(t)
		overlay, _, err := Prepare(ctx, ".")
		if err != nil {
			t.Fatal(err)
		}
		if len(*warnings) != 1 || !strings.Contains((*warnings)[0], "but passes its own check") {
			t.Errorf("warnings: %q", *warnings)
		}
		if _, err := os.Stat(filepath.Join(filepath.Dir(overlay), "checked")); err != nil {
			t.Errorf("the next command would check again: %v", err)
		}
	})
}

// TestUnknownGoFails_Slow imitates releases on which all patches apply, but do not suffice.
func TestUnknownGoFails_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	for name, test := range map[string]struct{ with, want string }{
		"real clock":   {"//go:linkname runtime_rand runtime.cputicks\n", "\nmath/rand/v2: differs between two runs with one seed"},
		"missing name": {"var _ = renamed\n", "undefined: renamed"},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, warnings := asUnknown(t)
			e := &edits[slices.IndexFunc(edits, func(e edit) bool { return e.file == "math/rand/v2/rand.go" })]
			defer func(right edit) { *e = right }(*e)
			e.with = test.with
			_, _, err := Prepare(ctx, ".")
			if err == nil || !strings.Contains(err.Error(), "fails its own check") || !strings.Contains(err.Error(), test.want) {
				t.Errorf("error: %v\nwant it to have %q", err, test.want)
			}
			_, _, err = Prepare(goenv.From(ctx).With(envUntested+"=1").Context(ctx), ".")
			if err != nil || len(*warnings) != 1 || !strings.Contains((*warnings)[0], "turns its own check off") {
				t.Errorf("with %s: error %v, warnings %q", envUntested, err, *warnings)
			}
		})
	}
}
