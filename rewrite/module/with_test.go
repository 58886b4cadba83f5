package module

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/ijongo/ijongo/internal/base/testslow"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

// TestWithFollows_Slow builds a harness for etcd v3.5.5 with v3.5.1, which imports packages that
// its dependencies do not have any more.
func TestWithFollows_Slow(t *testing.T) {
	testslow.SkipUnlessAsked(t)
	name, err := with(t.Context(), "../../examples/etcd/v3.5", []string{"go.etcd.io/etcd/server/v3@v3.5.1"})
	if err != nil {
		t.Fatal(err)
	}
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range []string{
		"go.etcd.io/etcd/server/v3 => go.etcd.io/etcd/server/v3 v3.5.1", // was v3.5.5
		"go.etcd.io/etcd/raft/v3 => go.etcd.io/etcd/raft/v3 v3.5.1",     // was v3.5.5
		"go.opentelemetry.io/otel => go.opentelemetry.io/otel v0.20.0",  // was v1.0.1
	} {
		if !strings.Contains(string(text), line+"\n") {
			t.Errorf("no line %s in\n%s", line, text)
		}
	}
	if strings.Contains(string(text), "golang.org/x/sys") {
		t.Errorf("golang.org/x/sys is older than before:\n%s", text)
	}
}

// A harness requires its server indirectly, and the go command ignores the godebug lines of go.mod in a workspace.
func TestWithKeepsTheServerAndGodebug(t *testing.T) {
	dir := t.TempDir()
	err := os.CopyFS(dir, fstest.MapFS{
		"go.mod":     {Data: []byte("module h\ngo 1.24.0\ngodebug panicnil=1\ntool example.com/kv\nrequire example.com/kv v0.0.0 // indirect\nreplace example.com/kv => ./kv\n")},
		"kv/go.mod":  {Data: []byte("module example.com/kv\ngo 1.24.0\n")},
		"kv/main.go": {Data: []byte("package main\n")},
	})
	if err != nil {
		t.Fatal(err)
	}
	work, err := with(t.Context(), dir, nil)
	if err != nil {
		t.Fatal(err)
	}
	out, err := Go(goenv.Env{"GOWORK=" + work}.Context(t.Context()), dir, "list", "-find", "-f", "{{.DefaultGODEBUG}}", "example.com/kv")
	if err != nil || !strings.Contains(string(out), "panicnil=1") {
		t.Errorf("got %s, %v; want panicnil=1", out, err)
	}
}
