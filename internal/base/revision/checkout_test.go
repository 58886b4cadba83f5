package revision

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestPublicURL(t *testing.T) {
	for address, want := range map[string]string{
		"https://example.com/kv.git":                   "https://example.com/kv.git",
		"https://me:secret@example.com/kv.git?token=1": "https://example.com/kv.git",
		"git@example.com:team/kv.git":                  "https://example.com/team/kv.git",
		"ssh://me@example.com:2222/team/kv":            "https://example.com/team/kv",
		"me@example.com:/home/me/kv":                   "",
		"/home/me/kv":                                  "",
		"../kv":                                        "",
		"file://localhost/home/me/kv":                  "",
	} {
		if got := publicURL(address); got != want {
			t.Errorf("publicURL(%q) = %q, want %q", address, got, want)
		}
	}
}

func TestDescribe(t *testing.T) {
	top := t.TempDir()
	dir := filepath.Join(top, "harness")
	run := func(args ...string) string {
		t.Helper()
		out, err := git(t.Context(), top, append([]string{"-c", "user.name=test", "-c", "user.email=test@example.com"}, args...)...)
		if err != nil {
			t.Fatal(err)
		}
		return strings.TrimSpace(out)
	}
	write := func(name string) {
		t.Helper()
		if err := os.MkdirAll(filepath.Dir(filepath.Join(dir, name)), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(filepath.Join(dir, name), nil, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	check := func(want *Checkout) {
		t.Helper()
		got, err := Describe(t.Context(), dir, "*.scenario", ".ijongo/**")
		if err != nil || (got == nil) != (want == nil) || got != nil && *got != *want {
			t.Errorf("got %+v, %v; want %+v", got, err, want)
		}
	}
	write("harness_test.go")
	run("init", "-q")
	check(nil)
	run("commit", "-q", "--allow-empty", "-m", "Begin")
	check(nil)
	run("add", ".")
	run("commit", "-q", "-m", "Add a harness")
	run("remote", "add", "origin", "https://me:secret@example.com/kv")
	want := &Checkout{Commit: run("rev-parse", "HEAD"), Dir: "harness"}
	write("found/lost.scenario")
	write(".ijongo/Fuzz/input")
	check(want)
	run("update-ref", "refs/remotes/origin/main", "HEAD")
	want.Remote = "https://example.com/kv"
	check(want)
	write("states.ijon")
	want.Dirty = true
	check(want)
}
