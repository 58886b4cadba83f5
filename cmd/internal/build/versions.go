package build

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/shipped"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/rewrite/typecheck"
)

// isVersioned reports whether a program is written PATH@VERSION.
func isVersioned(program string) bool { return strings.Contains(program, "@") }

// RequiredPrograms returns the Programs whose version is the one in the harness's go.mod.
func (p *Package) RequiredPrograms() []string {
	return slices.DeleteFunc(slices.Clone(p.Programs), isVersioned)
}

// fixedVersion matches a full version or a commit. Other queries, such as latest or v1.2, would
// change their meaning without a new build, and under a stored scenario.
var fixedVersion = regexp.MustCompile(`^(v[0-9]+\.[0-9]+\.[0-9]+([-+][-+.0-9A-Za-z]+)?|[0-9a-f]{7,40})$`)

// compileVersion builds PATH@VERSION in a module of its own, with the dependencies that this
// version requires or replaces. go install refuses a module with replace directives.
func (p *Package) compileVersion(ctx context.Context, c typecheck.Compiler, program, file, earlier string) error {
	path, version, _ := strings.Cut(program, "@")
	if !fixedVersion.MatchString(version) {
		return fmt.Errorf("%s: the version is not fixed (write a full one, such as v1.2.0, or a commit)", program)
	}
	temp, err := lease.Temp("program")
	if err != nil {
		return err
	}
	defer temp.Remove()
	// The overlay does not apply to another toolchain, whose program would run outside the simulator.
	env := goenv.From(ctx).With("GOWORK=off", "GOTOOLCHAIN=local")
	run := func(args ...string) error {
		if _, err := env.Go(ctx, temp.Dir, args...); err != nil {
			return notBuilt(ctx, program, err)
		}
		return nil
	}
	if err := run("mod", "init", "program"); err != nil {
		return err
	}
	if err := run("get", program); err != nil {
		return err
	}
	m, err := module.Providing(ctx, temp.Dir, path)
	if err != nil {
		return err
	}
	inTemp := env.Context(ctx)
	godebug, err := shipped.LinkerFlags(inTemp, module.Runner(inTemp, temp.Dir), path)
	if err != nil {
		return err
	}
	args := []string{"build", "-mod=mod", "-buildmode=exe"}
	if godebug != "" {
		args = append(args, "-ldflags="+strings.TrimSpace(env.Flag("ldflags")+godebug))
	}
	if err := m.RepeatReplacements(temp.Dir); err != nil {
		return err
	}
	env = env.With("CGO_ENABLED="+os.Getenv("CGO_ENABLED")).ChooseCgo(ctx, temp.Dir, "-mod=mod", path) // whatever the harness has
	return goBuild(env.Context(ctx), c, temp.Dir, path, file, earlier, args...)
}
