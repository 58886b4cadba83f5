package module

import (
	"context"
	"path"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// checkRuntime refuses a go.mod that requires a version of ijongo from before the runtime
// was a module of its own. Two modules would provide its packages in the copy. Any other
// version is replaced there.
func (c *Copy) checkRuntime(gomod *modfile.File) error {
	root := path.Dir(Runtime)
	i := slices.IndexFunc(gomod.Require, func(r *modfile.Require) bool { return r.Mod.Path == root })
	if i < 0 {
		return nil
	}
	provider, err := Go(c.env.Context(context.Background()), c.Main.Dir, "list", "-e", "-find", "-f", "{{with .Module}}{{.Path}}{{end}}", Runtime)
	if err != nil || strings.TrimSpace(string(provider)) != root {
		return err
	}
	// The advice names no version of the runtime. Its latest may be lower than the one that the
	// root module requires, and go get refuses the two together.
	return annot.Errors{{
		Pos:  modfiles.Position(gomod, gomod.Require[i].Syntax),
		Msg:  gomod.Require[i].Mod.String() + " is older than the runtime module",
		Hint: "run go get " + root + "@latest && go get " + Runtime,
	}}
}
