package scaffold

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/cmd/internal/project/suggest"
	"github.com/ijongo/ijongo/internal/base/results"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/packed"
	"github.com/ijongo/ijongo/internal/gobuild/shipped"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
)

// A Config describes a harness module.
type Config struct {
	Dir      string // absolute
	Machines int    // at most [MaxMachines]
	Server   *Server
	Client   *Client  // or nil
	Args     []string // of the server, with [Placeholder]
	Extras   []Extra
	Settings []Setting
	Ready    string // for Cluster.Ready, or ""
	Runtime  Runtime

	NoSimulator error // why this host cannot run servers, or nil
}

// describesServer reports whether c has settings that mean nothing for a library.
func (c *Config) describesServer() bool {
	return c.Client != nil || c.Ready != "" || len(c.Args)+len(c.Extras)+len(c.Settings) > 0
}

// A Module is a harness module that has been written.
type Module struct {
	Config
	Library     *Library             // nil for a server
	Kept        []string             // modules, with versions, that have a replace line to stay as the server has them
	Suggestions []suggest.Suggestion // in the sidecar
}

// The files of a module that users edit.
const (
	HarnessFile = "harness_test.go"
	SidecarFile = results.HintsFile
)

// Vacant reports whether dir is missing, or has only hidden files such as .git.
func Vacant(dir string) (bool, error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return true, nil
	}
	return !slices.ContainsFunc(entries, func(e fs.DirEntry) bool { return !strings.HasPrefix(e.Name(), ".") }), err
}

// IsHarness reports whether dir has a module that [Write] wrote.
func IsHarness(dir string) bool {
	src, err := os.ReadFile(filepath.Join(dir, HarnessFile))
	return err == nil && module.IsRoot(dir) && strings.HasPrefix(string(src), "// Package harness tests ")
}

// Write writes the module, without sidecar and measured times. After an error nothing of it
// is left.
func Write(ctx context.Context, c Config) (*Module, error) {
	if vacant, err := Vacant(c.Dir); err != nil {
		return nil, err
	} else if !vacant {
		return nil, fmt.Errorf("%s is not empty (name a new directory with -o)", c.Dir)
	}
	_, missing := os.Stat(c.Dir)
	if err := os.MkdirAll(c.Dir, 0o777); err != nil {
		return nil, err
	}
	if err := create(filepath.Join(c.Dir, "go.mod"), "module "+c.Server.harnessModule()+"\n"); err != nil {
		return nil, err
	}
	m := &Module{Config: c}
	err := m.fill(shipped.Ignore(ctx))
	if err == nil {
		return m, nil
	}
	for _, name := range []string{"go.mod", "go.sum", "go.work", HarnessFile, packed.Dir, packed.Archive, packed.Imports} {
		err = errors.Join(err, os.RemoveAll(m.path(name)))
	}
	if missing != nil {
		err = errors.Join(err, os.Remove(c.Dir))
	}
	return nil, err
}

func (m *Module) path(name string) string { return filepath.Join(m.Dir, name) }

func (m *Module) fill(ctx context.Context) (err error) {
	if _, err := module.Go(ctx, m.Dir, "mod", "edit", "-go="+LeastGo); err != nil {
		return err
	}
	if err := m.Server.require(ctx, m.Dir); err != nil {
		return err
	}
	if m.NoSimulator != nil && !m.Server.isLibrary() {
		return m.NoSimulator
	}
	want, err := m.Server.versions(ctx, m.Dir)
	if err != nil {
		return err
	}
	if m.Client != nil {
		if err := m.Client.require(ctx, m.Dir); err != nil {
			return err
		}
		if err := m.Client.inspect(ctx, m.Dir, m.Args); err != nil {
			return err
		}
	}
	if err := requireRuntime(ctx, m.Dir, m.Runtime, checkout()); err != nil {
		return err
	}
	source, err := m.source(ctx)
	if err != nil {
		return err
	}
	if err := create(m.path(HarnessFile), source); err != nil {
		return err
	}
	if err := m.tidy(ctx, want); err != nil {
		return err
	}
	if err := typecheck.Check(ctx, m.Dir, []string{m.Server.Path}); err != nil {
		return err
	}
	if _, err := module.Go(ctx, m.Dir, "list", "-deps", "-test", "."); err != nil {
		return err
	}
	return m.leaveWorkspace(ctx)
}

// source returns the text of the harness. For a library it sets m.Library.
func (m *Module) source(ctx context.Context) (_ string, err error) {
	if !m.Server.isLibrary() {
		return m.harness(unmeasured)
	}
	if err := requireImports(ctx, m.Dir, m.Server.Path); err != nil {
		return "", err
	}
	if m.describesServer() {
		provider, err := module.Providing(ctx, m.Dir, m.Server.Path)
		if err != nil {
			return "", err
		}
		err = fmt.Errorf("%s: not a main package (name the server's command; for a library, write nothing after the package, and leave out -args, -client, -env, -file and -ready)", m.Server.Path)
		return "", offer(err, m.Server.Path, commands(provider.Dir, provider.Path))
	}
	if m.Library, err = inspectLibrary(ctx, m.Dir, m.Server.Path, m.Server.harnessModule()); err != nil {
		return "", err
	}
	return m.Library.harness(m.Machines)
}

// LeastGo is the first version that the simulator supports.
const LeastGo = "1.27.0"

// leaveWorkspace gives the module a go.work, if one above it would keep go commands from working.
func (m *Module) leaveWorkspace(ctx context.Context) error {
	if !module.InWorkspace(filepath.Dir(m.Dir)) {
		return nil
	}
	version, err := module.Go(ctx, m.Dir, "list", "-m", "-f", "{{.GoVersion}}")
	if err != nil {
		return err
	}
	return create(m.path("go.work"), fmt.Sprintf("go %s\nuse .\n", version))
}

// SetSuggestions writes the sidecar, unless the user has edited it meanwhile. Without suggestions it
// removes the file.
func (m *Module) SetSuggestions(list []suggest.Suggestion) (done bool, err error) {
	if m.Suggestions != nil {
		if old, err := os.ReadFile(m.path(SidecarFile)); err != nil || string(old) != suggest.Sidecar(m.Suggestions) {
			return false, err
		}
	}
	if m.Suggestions = list; len(list) == 0 {
		return true, os.Remove(m.path(SidecarFile))
	}
	return true, wholefile.Write(m.path(SidecarFile), []byte(suggest.Sidecar(list)), 0o644)
}

// create writes a file that must not exist.
func create(name, text string) error {
	f, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o666)
	if err != nil {
		return err
	}
	_, err = f.WriteString(text)
	return errors.Join(err, f.Close())
}
