package shipped

import (
	"context"
	"fmt"
	"go/version"
	"maps"
	"slices"

	"golang.org/x/mod/modfile"
	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// chooseGodebug gives the test binary the GODEBUG defaults of the servers that run in it. The harness's own
// godebug lines override them.
func (f *follower) chooseGodebug() error {
	work, err := modfiles.FindWorkspace(f.env, f.root)
	if err != nil {
		return err
	}
	current := modfiles.Godebug(f.gomod, work)
	// The overrides are the lines that the user has written in the harness's go.mod or go.work. They exclude current[0],
	// which the go line implies. A later line wins, so the overrides always come last.
	overrides := slices.Concat(f.gomod.Godebug, current[1:])
	chosen := slices.Concat(current, overrides) // applies if no server runs in the test binary
	var previous *server
	for _, s := range f.loaded {
		isInTestBinary := f.runsInProcess && len(s.libraries) > 0
		if !isInTestBinary {
			continue
		}
		lines := slices.Concat(modfiles.Godebug(s.gomod, s.work), overrides)
		if previous != nil && !maps.Equal(settings(lines), settings(chosen)) {
			return fmt.Errorf("%s: %s and %s have different GODEBUG defaults, but run in one test binary (choose with godebug lines, such as godebug default=%s)",
				f.position(s.path), previous.path, s.path, settings(chosen)["default"])
		}
		previous = s
		chosen = lines
	}
	// A plan turns the harness's go.work off, so the godebug lines of that file have to move to the plan's go.mod.
	mayLoseLines := work != nil && len(overrides) > 0
	if !maps.Equal(settings(chosen), settings(current)) || mayLoseLines {
		f.godebug = chosen
	}
	return nil
}

// settings returns the value that the godebug lines give each key.
func settings(lines []*modfile.Godebug) map[string]string {
	values := map[string]string{}
	for _, line := range lines {
		values[line.Key] = line.Value
	}
	values["default"] = version.Lang(values["default"]) // no default depends on the patch release
	return values
}

// A program is a main package as go list describes it.
type program struct {
	Dir, DefaultGODEBUG string
	GoFiles, CgoFiles   []string
	Module              *packages.Module
}

func findProgram(run golist.Go, path string) (program, error) {
	return goenv.DecodeOne[program](run("list", "-e", "-find", "-json=Dir,DefaultGODEBUG,GoFiles,CgoFiles,Module", "--", path))
}

// LinkerFlags returns the flags that give a main package the GODEBUG defaults that it has in its own module, or
// "" if it has them anyway. Each flag follows a space. Run has to run the go command in the module that builds it.
func LinkerFlags(ctx context.Context, run golist.Go, path string) (string, error) {
	p, err := findProgram(run, path)
	if err != nil || p.Module == nil { // the build reports a missing package
		return "", err
	}
	if p.Module.Main { // it is being built in its own module
		return "", nil
	}
	own, err := p.ownDefaults(ctx)
	if err != nil {
		return "", fmt.Errorf("the GODEBUG defaults of %s: %w", path, err)
	}
	if own == p.DefaultGODEBUG {
		return "", nil
	}
	// The go command sets this variable with the same flag, and the linker takes the last value.
	return " -X=runtime.godebugDefault=" + own, nil
}

// ownDefaults returns the GODEBUG defaults that the program has in its own module. That module may not load, because
// a download lacks the directories that its replace lines name. So it asks the go command about a temporary module
// with the same godebug lines and with the program's files, which may have //go:debug lines.
func (p *program) ownDefaults(ctx context.Context) (defaults string, err error) {
	env := goenv.From(ctx).With("GOWORK=off").WithFlags("-mod=mod")
	lines, err := godebugOf(p.Module)
	if err != nil {
		return "", err
	}
	files := map[string][]byte{"go.mod": []byte("module program\n")}
	for key, value := range settings(lines) {
		files["go.mod"] = fmt.Appendf(files["go.mod"], "godebug %s=%s\n", key, value)
	}
	if err := readInto(files, "", p.Dir, slices.Concat(p.GoFiles, p.CgoFiles)...); err != nil {
		return "", err
	}
	c, err := openCache(env)
	if err != nil {
		return "", err
	}
	err = c.withFiles(files, func(dir string) error {
		alone, err := findProgram(func(args ...string) ([]byte, error) { return env.Go(ctx, dir, args...) }, ".")
		defaults = alone.DefaultGODEBUG
		return err
	})
	return defaults, err
}

// godebugOf returns the godebug lines that apply when m is the main module.
func godebugOf(m *packages.Module) (_ []*modfile.Godebug, err error) {
	f := new(modfile.File)
	if m.GoVersion != "" { // a vendored release has no go.mod, so only its go line is known
		f.Go = &modfile.Go{Version: m.GoVersion}
	}
	if m.Replace != nil {
		m = m.Replace
	}
	if m.GoMod != "" {
		if f, err = modfiles.Parse(m.GoMod); err != nil {
			return nil, err
		}
	}
	var work *modfiles.Workspace
	isDirectory := m.Version == ""
	if isDirectory {
		// Look for its workspace with the process's own environment (nil), because -with changes the build's GOWORK.
		work, err = modfiles.FindWorkspace(nil, m.Dir)
	}
	return modfiles.Godebug(f, work), err
}
