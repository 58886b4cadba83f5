package module

import (
	"context"
	"fmt"
	"os"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/internal/base/goenv"
)

// A Drift is a dependency of a program that is built at another version than the program's
// own go.mod requires. Minimal version selection does that when the main module, or something
// else that it imports, needs a later one.
type Drift struct {
	Path            string
	Required, Built string
}

func (d Drift) String() string {
	return fmt.Sprintf("%s %s instead of %s", d.Path, d.Built, d.Required)
}

// Drifted returns the module that provides a program to the module around dir, and those of
// the program's dependencies that have drifted. A replaced dependency has not.
func Drifted(ctx context.Context, dir, program string) (own *Listed, list []Drift, err error) {
	packages, err := goenv.Decode[struct{ Module *Listed }](Go(ctx, dir, "list", "-deps", "-json=Module", "--", program))
	if err != nil {
		return nil, nil, err
	}
	built := map[string]string{}
	for _, p := range packages {
		if own = p.Module; own != nil && !own.Main && own.Replace == nil { // the program comes last
			built[own.Path] = own.Version
		}
	}
	if own == nil {
		return nil, nil, noModule(program)
	}
	if own.Main || own.GoMod == "" { // a vendor directory has no go.mod files
		return own, nil, nil
	}
	src, err := os.ReadFile(own.GoMod)
	if err != nil {
		return nil, nil, err
	}
	f, err := modfile.ParseLax(own.GoMod, src, nil)
	if err != nil {
		return nil, nil, err
	}
	for _, r := range f.Require {
		if v, ok := built[r.Mod.Path]; ok && v != r.Mod.Version && r.Mod.Path != Runtime {
			list = append(list, Drift{r.Mod.Path, r.Mod.Version, v})
		}
	}
	return own, list, nil
}
