package shipped

import (
	"context"
	"fmt"
	"path/filepath"
	"sync"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// A Plan says how a module has to be built. The zero Plan is for a module that has no server to follow.
type Plan struct {
	Followed  bool     // its servers are built as in their own modules
	Outdated  bool     // the go command cannot load them with its own go.mod
	Dir       string   // the directory with the go.mod and go.sum to use instead of the module's own, or ""
	Toolchain string   // the release of Go that a server selects, if that is newer than the module's
	Notes     []string // for the user, about each difference from the module's own files
}

// Env returns the environment for go commands in an absolute directory. It is the context's environment, adjusted to
// the workspace and the plan of the enclosing module. Together with an error, it is returned without the plan.
func Env(ctx context.Context, dir string) (goenv.Env, error) {
	env := goenv.From(ctx)
	gomod := modfiles.Above(dir, "go.mod")
	if gomod == "" { // perhaps the root of a workspace
		return env, nil
	}
	root := filepath.Dir(gomod)
	work, err := modfiles.FindWorkspace(env, root)
	if err != nil { // the go command reports it in more detail
		return env, nil
	}
	plan, err := For(ctx, root)
	return plan.apply(modfiles.Env(env, root, work)), err
}

// apply returns env for the go commands in the plan's module.
func (p Plan) apply(env goenv.Env) goenv.Env {
	if p.Dir == "" {
		return env
	}
	return env.WithToolchain(p.Toolchain).With("GOWORK=off").WithFlags("-mod=readonly", "-modfile="+filepath.Join(p.Dir, "go.mod"))
}

// A memory has the plans of one command.
type memory struct {
	mu    sync.Mutex
	plans map[string]Plan
}

type (
	memoryKey  struct{}
	ignoredKey struct{}
)

// Remember returns a context in which [For] looks at the files of a module only once.
func Remember(ctx context.Context) context.Context {
	return context.WithValue(ctx, memoryKey{}, &memory{plans: map[string]Plan{}})
}

// Ignore returns a context in which every module has the zero Plan. It is for go commands that edit a go.mod.
func Ignore(ctx context.Context) context.Context { return context.WithValue(ctx, ignoredKey{}, true) }

// For returns the plan of the module around dir. The error says why a server cannot be followed, and what to do.
func For(ctx context.Context, dir string) (Plan, error) {
	dir, err := filepath.Abs(dir)
	gomod := modfiles.Above(dir, "go.mod")
	if err != nil || gomod == "" || ctx.Value(ignoredKey{}) != nil {
		return Plan{}, err
	}
	root := filepath.Dir(gomod)
	env := goenv.From(ctx).WithoutToolchain()
	m, ok := ctx.Value(memoryKey{}).(*memory)
	if !ok {
		return load(ctx, env, root)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	key := keyOf(env, root)
	if plan, ok := m.plans[key]; ok {
		return plan, nil
	}
	plan, err := load(ctx, env, root)
	if err == nil {
		m.plans[key] = plan
	}
	return plan, err
}

// keyOf returns a cache key for the module in root and the settings that decide which packages are built.
func keyOf(env goenv.Env, root string) string {
	facts := []string{root, env.Flag("mod"), env.Flag("modfile"), env.Flag("tags")}
	for _, name := range []string{"GOWORK", "GOTOOLCHAIN", "GOMODCACHE", "GOOS", "GOARCH", "CGO_ENABLED"} {
		facts = append(facts, env.Get(name))
	}
	return fmt.Sprintf("%q %v", facts, env.Race())
}

// load returns the stored plan of the module in root, or else makes one.
func load(ctx context.Context, env goenv.Env, root string) (Plan, error) {
	h, err := openHarness(env, root)
	if h == nil {
		return Plan{}, err
	}
	servers, err := h.servers()
	if len(servers) == 0 {
		return Plan{}, err
	}
	c, err := openCache(env)
	if err != nil {
		return Plan{}, err
	}
	key := fmt.Sprint(keyOf(env, root), h.runsInProcess)
	for _, s := range servers {
		key += fmt.Sprintf("%q %q %q", s.programs, s.libraries, s.env.Get("GOWORK"))
	}
	return c.plan(key, func() (*record, error) {
		f := &follower{harness: h, cache: c, want: parts{}, users: map[string]*server{}}
		return &f.record, f.run(ctx, servers)
	})
}
