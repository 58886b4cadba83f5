package shipped

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/testscript"
	"golang.org/x/mod/module"
	"golang.org/x/mod/zip"
	"golang.org/x/tools/txtar"

	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// TestScripts_Slow runs each script on the files of testdata/project.txt, in the directory of the server.
func TestScripts_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	testscript.Run(t, testscript.Params{
		Dir:   "testdata/script",
		Setup: setUp,
		Cmds:  map[string]func(*testscript.TestScript, bool, []string){"built": built},
	})
}

func setUp(e *testscript.Env) error {
	archive, err := txtar.ParseFile("testdata/project.txt")
	if err != nil {
		return err
	}
	tree, err := txtar.FS(archive)
	if err != nil {
		return err
	}
	if err := os.CopyFS(e.WorkDir, tree); err != nil {
		return err
	}
	releases, err := filepath.Glob(filepath.Join(e.WorkDir, "*@v*"))
	for _, dir := range releases {
		if err := publish(dir, filepath.Join(e.WorkDir, "proxy")); err != nil {
			return err
		}
	}
	e.Cd = filepath.Join(e.WorkDir, "kv")
	e.Vars = append(e.Vars, "GOPROXY=file://"+e.WorkDir+"/proxy", "GOSUMDB=off", "GOFLAGS=-modcacherw -buildvcs=false",
		"GOMODCACHE="+e.WorkDir+"/modules", "XDG_CACHE_HOME="+e.WorkDir+"/a cache", "GOCACHE="+e.WorkDir+"/compiled")
	return err
}

// publish adds the directory NAME@VERSION to a module proxy.
func publish(dir, proxy string) error {
	name, version, _ := strings.Cut(filepath.Base(dir), "@")
	var zipped strings.Builder
	if err := zip.CreateFromDir(&zipped, module.Version{Path: "example.com/" + name, Version: version}, dir); err != nil {
		return err
	}
	gomod, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	if err != nil {
		return err
	}
	to := filepath.Join(proxy, "example.com", name, "@v")
	err = os.MkdirAll(to, 0o777)
	for file, text := range map[string]string{
		"list": version, version + ".zip": zipped.String(), version + ".mod": string(gomod), version + ".info": fmt.Sprintf(`{"Version": %q}`, version),
	} {
		if err == nil {
			err = os.WriteFile(filepath.Join(to, file), []byte(text), 0o666)
		}
	}
	return err
}

// built prints the plan of ./harness, the comment of each package in its build, and the GODEBUG defaults.
func built(ts *testscript.TestScript, neg bool, _ []string) {
	var env goenv.Env
	for _, name := range []string{"GOPROXY", "GOSUMDB", "GOFLAGS", "GOMODCACHE", "GOCACHE", "XDG_CACHE_HOME", "GOWORK"} {
		env = env.With(name + "=" + ts.Getenv(name))
	}
	ctx := env.Context(context.Background())
	root := ts.MkAbs("harness")
	files := ts.ReadFile("go.mod") + ts.ReadFile("harness/go.mod")
	plan, err := For(ctx, root)
	if (err != nil) != neg {
		ts.Fatalf("the error is %v", err)
	}
	if files != ts.ReadFile("go.mod")+ts.ReadFile("harness/go.mod") {
		ts.Fatalf("a go.mod has changed")
	}
	if err != nil {
		fmt.Fprintln(ts.Stderr(), err)
		return
	}
	run := func(args ...string) ([]byte, error) {
		return plan.apply(modfiles.Env(env, root, nil)).Go(ctx, root, args...)
	}
	// The comments come from the sources, so they show which code is built.
	const format = `{{if .Module}}{{.ImportPath}}: {{.Doc}}{{if not .Doc}}{{.DefaultGODEBUG}}{{end}}{{end}}`
	out, err := run("list", "-deps", "-test", "-f", format, ".", "tool")
	ts.Check(err)
	flags, err := LinkerFlags(ctx, run, "example.com/kv")
	ts.Check(err)
	fmt.Fprintf(ts.Stdout(), "%sown go.mod: %v\nlinker:%s\n%s\n", out, plan.Dir == "", flags, strings.Join(plan.Notes, "\n"))
}

func TestPlanIsKeptUntilAnInputChanges(t *testing.T) {
	c := cache(t.TempDir())
	source := t.TempDir()
	made := t.TempDir()
	builds := 0
	check := func(edit error, want int) {
		t.Helper()
		_, err := c.plan("key", func() (*record, error) {
			builds++
			return &record{Dirs: []string{source}, Made: []string{made}}, nil
		})
		if edit != nil || err != nil || builds != want {
			t.Fatalf("%d builds, want %d (%v, %v)", builds, want, edit, err)
		}
	}
	check(nil, 1)
	check(nil, 1)
	check(os.WriteFile(filepath.Join(source, "new.go"), nil, 0o666), 2)
	check(os.Remove(made), 3)
}
