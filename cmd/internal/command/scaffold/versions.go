package scaffold

import (
	"context"
	"maps"
	"slices"
	"strings"

	xmodule "golang.org/x/mod/module"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite/module"
)

// versions says, by module path, what a program is built from.
type versions map[string]xmodule.Version

// versionsOf lists the versions of the modules in a program, as the module in dir builds it. A module that is
// replaced by a directory has that directory as its path, and no version.
func versionsOf(ctx context.Context, dir, program string, flags ...string) (versions, error) {
	args := slices.Concat([]string{"list", "-e", "-deps", "-json=Module"}, flags, []string{"--", program})
	list, err := goenv.Decode[struct{ Module *module.Listed }](module.Go(ctx, dir, args...))
	v := versions{}
	for _, p := range list {
		switch m := p.Module; {
		case m == nil || m.Main || m.Path == module.Runtime:
		case m.Replace == nil:
			v[m.Path] = xmodule.Version{Path: m.Path, Version: m.Version}
		case m.Replace.Version != "":
			v[m.Path] = xmodule.Version{Path: m.Replace.Path, Version: m.Replace.Version}
		case m.Replace.Dir != "": // a vendored one may have none
			v[m.Path] = xmodule.Version{Path: m.Replace.Dir}
		}
	}
	return v, err
}

// versions returns what the server is built from by itself. The go.mod in dir requires nothing else.
func (s *Server) versions(ctx context.Context, dir string) (versions, error) {
	if len(s.local) > 0 {
		return versionsOf(ctx, s.local[0].Dir, s.Path)
	}
	return versionsOf(ctx, dir, s.Path, "-mod=mod")
}

// tidy runs go mod tidy, and then restores the versions of the server's dependencies. Tidying may raise them,
// because a client, or the latest release of a module that some test imports, may require later versions. A
// lower requirement would have no effect, so tidy writes replace lines.
func (m *Module) tidy(ctx context.Context, want versions) error {
	for pinned := true; pinned; {
		// The tests of a dependency may need a module that is gone. What the build lacks is
		// reported later.
		if _, err := module.Go(ctx, m.Dir, "mod", "tidy", "-e"); err != nil {
			return err
		}
		have, err := versionsOf(ctx, m.Dir, m.Server.Path)
		if err != nil {
			return err
		}
		pinned = false
		for _, path := range slices.Sorted(maps.Keys(have)) {
			to, known := want[path]
			if !known || to == have[path] {
				continue
			}
			if to.Version == "" {
				to.Path = module.Relative(m.Dir, to.Path)
			}
			if _, err := module.Go(ctx, m.Dir, "mod", "edit", "-replace="+path+"="+to.String()); err != nil {
				return err
			}
			delete(want, path)
			pinned, m.Kept = true, append(m.Kept, strings.TrimSpace(path+" "+to.Version))
		}
	}
	return nil
}
