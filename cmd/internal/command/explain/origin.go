package explain

import (
	"context"
	"crypto/sha256"
	"debug/buildinfo"
	"fmt"
	"path"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/command/stored"
	"github.com/ijongo/ijongo/cmd/internal/engine/judge"
	"github.com/ijongo/ijongo/cmd/internal/target"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/gobuild/source"
	"github.com/ijongo/ijongo/runtime/tool/args"
	"github.com/ijongo/ijongo/runtime/tool/ordered"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An Origin is what another person needs to make the same run.
type Origin struct {
	Versions     []Version // of the modules under test, of Go and of ijongo
	Dependencies []Version // the other modules
	Replay       Replay

	Paths source.Paths
}

// A Version names a module or a tool, and its version.
type Version struct{ Name, Version string }

// A Replay says how the failure is reproduced on another machine.
type Replay struct {
	Test     string             // the harness
	Package  string             // the package of the harness
	Files    []string           // its tests and sidecars
	Checkout *revision.Checkout // of its directory, or nil
	Local    []string           // the modules of the user's that its commit does not have as they were built

	File, Input string   // the name of a file, relative to that directory, and its text
	Scenario    bool     // the file is a scenario
	Commands    []string // commands for a shell in that directory
}

// Clone returns the commands that lead to the harness's directory, or nil if it is not known to be published.
func (r *Replay) Clone() []string {
	c := r.Checkout
	if c == nil || c.Dirty || c.Remote == "" || len(r.Local) > 0 {
		return nil
	}
	return []string{quote.Shell("git", "clone", c.Remote, "harness"), quote.Shell("git", "-C", "harness", "checkout", c.Commit), quote.Shell("cd", path.Join("harness", c.Dir))}
}

// results are the files that a search and its reader leave in a checkout.
var results = []string{".ijongo/**", "*" + judge.ScenarioExt, "testdata/fuzz/**", "*.html", "*.md"}

func (r *Report) origin(ctx context.Context, in *stored.Input, tool string) (o Origin, err error) {
	modules, err := in.Target.Modules(ctx, in.Binary)
	if err != nil {
		return o, err
	}
	if o.Replay, err = harnessOf(ctx, in.Target); err != nil {
		return o, err
	}
	if err := o.addModules(ctx, modules); err != nil {
		return o, err
	}
	built, err := buildinfo.ReadFile(in.Binary.Path)
	if err != nil {
		return o, err
	}
	o.Versions = append(o.Versions, Version{"Go", built.GoVersion + " " + runtime.GOOS + "/" + runtime.GOARCH}, Version{"ijongo", tool})
	if o.Paths, err = pathsOf(ctx, in.Target, modules); err != nil {
		return o, err
	}
	if r.Scenario != nil {
		r.replayScenario(in.Target, &o)
	} else {
		replayBytes(in, &o.Replay)
	}
	o.Replay.Commands = slices.Insert(o.Replay.Commands, 0, install(tool))
	return o, nil
}

func (o *Origin) addModules(ctx context.Context, modules []*target.Module) error {
	if len(modules) == 0 {
		o.Versions = append(o.Versions, Version{"modules", "(a bundle does not record them)"})
	}
	for _, m := range modules {
		version, err := versionOf(ctx, m)
		if err != nil {
			return err
		}
		list := &o.Dependencies
		if m.Tested {
			list = &o.Versions
		}
		*list = append(*list, Version{m.Path, version})
		if c := o.Replay.Checkout; c != nil && m.Local() && version != c.Commit {
			o.Replay.Local = append(o.Replay.Local, m.Path)
		}
	}
	return nil
}

// versionOf returns the version of a module. For a local module it returns the commit.
func versionOf(ctx context.Context, m *target.Module) (string, error) {
	switch {
	case m.Local():
	case m.Replace == nil:
		return m.Version, nil
	case m.Replace.Path == m.Path:
		return m.Replace.Version, nil
	default:
		return "=> " + m.Replace.Path + " " + m.Replace.Version, nil
	}
	switch c, err := revision.Describe(ctx, m.Dir, results...); {
	case c == nil:
		return "(local, without a commit)", err
	case c.Dirty:
		return c.Commit + "+dirty", err
	default:
		return c.Commit, err
	}
}

// install returns the command that installs a version of ijongo. For a version that was built in a work tree,
// the command installs the latest release.
func install(version string) string {
	if strings.ContainsAny(version, "+( ") {
		version = "latest"
	}
	return quote.Shell("go", "install", "github.com/ijongo/ijongo/cmd/ijongo@"+version)
}

func harnessOf(ctx context.Context, t *target.Target) (r Replay, err error) {
	r = Replay{Test: t.Name, Package: t.Package.ImportPath, Files: slices.Concat(t.Package.TestGoFiles, t.Package.XTestGoFiles)}
	sidecars, err := filepath.Glob(filepath.Join(quote.Glob(t.Package.Dir), "*.ijon"))
	if err != nil {
		return r, err
	}
	for _, name := range sidecars {
		r.Files = append(r.Files, filepath.Base(name))
	}
	r.Checkout, err = revision.Describe(ctx, t.Package.Dir, results...)
	return r, err
}

// replayScenario sets the scenario of the run, with the settings of its build.
func (r *Report) replayScenario(t *target.Target, o *Origin) {
	s := r.Scenario.Clone()
	s.Run = 0 // may be that of another seed
	t.Info.Stamp(s, t.Package.Dir, wire.Outcome{})
	s.Expect = o.Paths.Before(r.Key) // a part will do
	o.Replay.File, o.Replay.Input, o.Replay.Scenario = "failure"+judge.ScenarioExt, string(s.Format()), true
	o.Replay.Commands = []string{quote.Shell("ijongo", "replay", o.Replay.File)}
}

// replayBytes sets the input as go test stores it. Such a file has no settings, so the command has them.
func replayBytes(in *stored.Input, r *Replay) {
	info := &in.Target.Info
	r.Input = string(args.Signature(in.Args).GoFile(in.Flat.Data))
	r.File = path.Join("testdata/fuzz", in.Target.Name, fmt.Sprintf("%.8x", sha256.Sum256([]byte(r.Input))))
	words := []string{"ijongo", "replay"}
	for _, version := range info.With {
		words = append(words, "-with", version)
	}
	for _, function := range info.Aims {
		words = append(words, "-aim", function)
	}
	if info.Passes != "" {
		words = append(words, "-known", info.Passes)
	}
	env := ordered.Filter(info.Env, func(v string) bool { return strings.Contains(v, "=") })
	if info.Tags != "" {
		env = append(env, "GOFLAGS=-tags="+strings.Join(strings.Fields(info.Tags), ","))
	}
	r.Commands = []string{strings.TrimSpace(quote.Assignments(env...) + " " + quote.Shell(append(words, r.File)...))}
}
