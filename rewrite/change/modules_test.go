package change_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/change"
	"github.com/ijongo/ijongo/rewrite/module"
)

const repository = `
-- go.mod --
module example.com/m

go 1.27

require example.com/codec v0.0.0

replace example.com/codec => ./one
-- m.go --
package m

import _ "example.com/codec"

func init() {}
-- m_test.go --
package m
-- sum.s --
-- README.md --
-- one/go.mod --
module example.com/codec

go 1.21
-- one/same.go --
package codec
-- one/codec.go --
package codec

func Size() int { return 1 }
-- two/go.mod --
module example.com/codec

go 1.21
-- two/same.go --
package codec
-- two/codec.go --
package codec

func Size() int { return 2 }
`

// TestBuilds edits a repository, and lists the Go files of the build that have changed, and the places of what is unseen.
func TestBuilds(t *testing.T) {
	files, err := txtar.FS(txtar.Parse([]byte(repository)))
	if err != nil {
		t.Fatal(err)
	}
	const commit = "git add -A; git -c user.name=a -c user.email=a@example.com commit -qm one; "
	const second = "go mod edit -replace example.com/codec=./two; "
	for _, c := range []struct{ what, script, want string }{
		{"a document", "echo more >README.md", ""},
		{"a comment in go.mod", "echo // more >>go.mod", ""},
		{"a replacement", second, "two/codec.go"},
		{"a replacement whose old directory is gone", second + "rm -r one", "two/codec.go"},
		{"a workspace", "go work init . ./two", "two/codec.go"},
		{"a vendor directory", "go mod vendor", ""},
		{"an edited vendor directory", "go mod vendor; cp two/codec.go vendor/example.com/codec", "vendor/example.com/codec/codec.go"},
		{"a base that does not load", "go mod edit -replace example.com/codec=./gone; " + commit + second, "go.mod"},
		{"a go line with other loops", "go -C one mod edit -go 1.22", "go.version.example.com_codec"},
		{"a go line with the same meaning", "go -C one mod edit -go 1.20", ""},
		{"a default of GODEBUG", "go mod edit -godebug panicnil=1", "go.godebug"},
		{"assembly", "echo // more >sum.s", "m.sum.s"},
		{"assembly that a constraint leaves out", "echo //go:build ignore >sum.s", "m.sum.s"},
		{"assembly of another system", "echo >sum_plan9.s", ""},
		{"a header in another directory", "echo >two/sizes.h", "file.sizes.h"},
		{"a removed init", "grep -v init m.go >new; mv new m.go", "m.go m.m.go"},
		{"a new initializer", "echo 'var _ = fast()' >>m.go", "m.go m.init: _ = fast()"},
		{"a removed initializer", "echo 'var a = fast()' >>m.go; " + commit + "grep -v fast m.go >new; mv new m.go", "m.go m.init: removed a = fast()"},
		{"a renamed variable", "echo 'var a = fast()' >>m.go; " + commit + "sed 's/var a/var b/' m.go >new; mv new m.go", "m.go"},
		{"initializers that only compute", "echo 'var a, b, c = make([]byte, 1), (*T)(nil), func() { fast() }' >>m.go", "m.go"},
		{"conversions in a type and a constant", "echo 'var a [T(8)]byte; const b = T(1)' >>m.go", "m.go"},
		{"a removed import", "grep -v import m.go >new; mv new m.go", "m.go m.m.go"},
		{"an unknown directive", "echo //go:other >>m.go", "m.go m.m.go"},
		{"a link to a changed file", "ln -sf ../two/codec.go one; " + commit + "echo // more >>two/codec.go", "one/codec.go"},
		{"a source of ignored code", "echo made.go >.gitignore; " + commit + "echo package codec >one/made.go; echo >a.proto", "file.a.proto"},
	} {
		t.Run(c.what, func(t *testing.T) {
			t.Parallel()
			dir := t.TempDir()
			if err := os.CopyFS(dir, files); err != nil {
				t.Fatal(err)
			}
			env := goenv.Env{"GOWORK=", "GOPROXY=off", "GOFLAGS=-buildvcs=false", "GIT_CONFIG_GLOBAL=" + os.DevNull}
			cmd := exec.Command("sh", "-ec", "git init -q; "+commit+c.script)
			cmd.Dir, cmd.Env = dir, env.List()
			if out, err := cmd.CombinedOutput(); err != nil {
				t.Fatalf("%v: %s", err, out)
			}
			ctx := env.Context(t.Context())
			l, err := golist.Load(ctx, module.Runner(ctx, dir), dir, []string{"-buildvcs=false"}, []string{"."})
			if err != nil {
				t.Fatal(err)
			}
			set, err := change.Since(l.Context(ctx), dir, "HEAD")
			if err != nil {
				t.Fatal(err)
			}
			var got []string
			for _, name := range set.Names() {
				if filepath.Ext(name) == ".go" && slices.ContainsFunc(l.Packages, func(p *golist.Package) bool { return slices.Contains(p.Sources(), name) }) {
					got = append(got, strings.TrimPrefix(name, dir+"/"))
				}
			}
			for _, u := range set.Unseen {
				got = append(got, u.Place)
			}
			if got := strings.Join(got, " "); got != c.want {
				t.Errorf("got %q, want %q; unseen: %v", got, c.want, set.Unseen)
			}
		})
	}
}

func TestBranchWithAtSign(t *testing.T) {
	dir := t.TempDir()
	cmd := exec.Command("sh", "-ec", "git init -q -b lib@1.2; git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m one")
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	for what, want := range map[string]string{"lib@1.2": "", "lib@1.3": "lib"} {
		if got, err := change.Resolve(t.Context(), dir, what); err != nil || change.Module(got) != want {
			t.Errorf("%s: got %s, %v; want the module %q", what, got, err, want)
		}
	}
}
