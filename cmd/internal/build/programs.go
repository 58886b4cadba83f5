package build

import (
	"context"
	"fmt"
	"go/ast"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/internal/gobuild/shipped"
	"github.com/ijongo/ijongo/internal/simulator"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
)

// Compiler returns the context and the flags with which go commands compile for the package. Those
// that use them share one compilation of each dependency. Logf may be nil.
func (p *Package) Compiler(ctx context.Context, logf func(string, ...any)) (context.Context, typecheck.Compiler, error) {
	ctx = p.context(ctx)
	ctx = collectLess(goenv.From(ctx), freeMemory()).Context(ctx)
	c := typecheck.Compiler{ImportsOnly: true}
	if !p.HasOverlay() {
		return ctx, c, nil
	}
	c.Progress = logf                        // servers and the simulated standard library take minutes, unlike a library
	inModule, err := shipped.Env(ctx, p.Dir) // a server may select another Go
	if err != nil {
		return ctx, c, err
	}
	overlay, env, err := simulator.Prepare(inModule.Context(ctx), p.Dir)
	if err != nil && !p.Simulated {
		err = fmt.Errorf("nodes with Goroutines need the simulator: %w", err)
	}
	c.Flags = []string{"-overlay=" + overlay}
	// Without -trimpath the directory of the copy is in the key of the build cache. The standard
	// library has to be compiled for the overlay in any case, so the flag costs nothing.
	if goenv.From(ctx).Flag("trimpath") == "" {
		c.Flags = append(c.Flags, "-trimpath")
	}
	return goenv.From(ctx).With(env...).Context(ctx), c, err
}

// Servers returns the packages in which the code of a cluster's machines begins: the Programs that
// can be annotated, or else the package itself and what its tests import.
func (p *Package) Servers() []string {
	list := p.RequiredPrograms()
	if len(p.Programs) == 0 {
		if list = slices.Clone(p.imports); len(p.GoFiles) > 0 {
			list = append(list, p.ImportPath)
		}
		slices.Sort(list)
	}
	return slices.Compact(list)
}

func (p *Package) noteImports(file *ast.File) {
	for _, spec := range file.Imports {
		path := gocode.ImportPath(spec)
		first, _, _ := strings.Cut(path, "/")
		isTool := strings.HasPrefix(path+"/", module.Runtime+"/")
		if !isTool && (strings.Contains(first, ".") || p.inOwnModule(path)) {
			p.imports = append(p.imports, path)
		}
	}
}

// checkPrograms returns the errors that go list knows of the Programs.
func (p *Package) checkPrograms(ctx context.Context) error {
	programs := p.RequiredPrograms()
	if len(programs) == 0 {
		return nil
	}
	err := typecheck.Check(ctx, p.Dir, programs)
	if err == nil {
		return nil
	}
	for _, path := range programs {
		if mentions(err, "no required module provides package "+path+";", "cannot find module providing package "+path+":") {
			return fmt.Errorf("%s: go.mod does not require its module (write %s get -tool %s)", path, goenv.GoIn(p.Module.Dir), path)
		}
	}
	return p.blame(ctx, err)
}

// compilePrograms builds the programs of the copy in out into a folder beside the target in dir, with or
// without what a debugger reads. The peers may have executables that are up to date.
func (p *Package) compilePrograms(ctx context.Context, c typecheck.Compiler, out, dir string, peers []string, dwarf bool) error {
	if len(p.Programs) == 0 {
		return os.RemoveAll(filepath.Join(dir, programsDir))
	}
	settings, err := golist.SettingsOf(ctx, module.Runner(ctx, p.Dir))
	if err != nil {
		return err
	}
	tags := "-tags=" + strings.TrimPrefix(settings.Flag("tags")+","+goenv.ProgramTag, ",")
	for _, path := range p.Programs {
		name := filepath.Join(programsDir, filepath.FromSlash(path))
		file, earlier := filepath.Join(dir, name), lastLinked(peers, name)
		if isVersioned(path) {
			if err := p.compileVersion(ctx, c, path, file, earlier); err != nil {
				return err
			}
			continue
		}
		godebug, err := shipped.LinkerFlags(ctx, module.Runner(ctx, p.Dir), path)
		if err != nil {
			return err
		}
		if err := goBuild(ctx, c, out, path, file, earlier, "build", tags, linkTarget(goenv.From(ctx), "", dwarf)+godebug); err != nil {
			return p.blame(ctx, p.localize(ctx, err))
		}
	}
	return nil
}

// portable reports whether the binaries are to have nothing of this host. That takes -trimpath.
func (p *Package) portable(ctx context.Context) bool {
	trims, err := strconv.ParseBool(goenv.From(ctx).Flag("trimpath"))
	return p.Simulated && (err != nil || trims)
}
