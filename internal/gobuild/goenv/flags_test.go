package goenv

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestFlagsOfGoEnvAreKept(t *testing.T) {
	file := filepath.Join(t.TempDir(), "env")
	if err := os.WriteFile(file, []byte("GOFLAGS=-mod=vendor -json\n"), 0o666); err != nil {
		t.Fatal(err)
	}
	e := Env{"GOFLAGS=", "GOENV=" + file}.WithFlags("-modfile=a b/go.mod")
	if e.Flag("mod") != "vendor" || e.Flag("modfile") != "a b/go.mod" {
		t.Errorf("GOFLAGS=%s", e.Get("GOFLAGS"))
	}
}

func TestJSONDoesNotReachTheGoCommand(t *testing.T) {
	for flags, want := range map[string]string{"-json": "", "-v --json=true -tags=json": "-v -tags=json"} {
		out, err := Env{"GOFLAGS=" + flags}.Go(t.Context(), "", "env", "GOFLAGS")
		if got := strings.TrimSpace(string(out)); err != nil || got != want {
			t.Errorf("%s: got %q, %v; want %q", flags, got, err, want)
		}
	}
}
