package module

import (
	"os"
	"strings"
	"testing"
)

// TestWithFollows_Slow builds a harness for etcd v3.5.5 with v3.5.1, which imports packages that
// its dependencies do not have any more.
func TestWithFollows_Slow(t *testing.T) {
	if testing.Short() {
		t.Skip("downloads modules")
	}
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
