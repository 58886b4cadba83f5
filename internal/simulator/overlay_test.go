package simulator

import (
	"encoding/json"
	"errors"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

var toolchains = flag.String("toolchains", "", "also test with these Go `releases`, separated by spaces")

// eachGo runs a test with the Go that runs it, and with those of -toolchains.
func eachGo(t *testing.T, test func(t *testing.T)) {
	tc, err := toolchainOf(t.Context(), ".")
	if err != nil {
		t.Fatal(err)
	}
	for _, v := range append([]string{tc.GOVERSION}, strings.Fields(*toolchains)...) {
		t.Run(v, func(t *testing.T) {
			keepEnvironment(t)
			if v != tc.GOVERSION {
				t.Setenv("GOTOOLCHAIN", v)
				t.Setenv("GOROOT", "")
			}
			test(t)
		})
	}
}

// useOverlay is like Prepare, but sets the variables in the environment of the test binary.
func useOverlay(t testing.TB, dir string) (string, error) {
	overlay, env, err := Prepare(t.Context(), dir)
	for _, v := range env {
		name, value, _ := strings.Cut(v, "=")
		err = errors.Join(err, os.Setenv(name, value))
	}
	return overlay, err
}

// keepEnvironment undoes at the end of a test what useOverlay does to the environment.
func keepEnvironment(t *testing.T) {
	for _, name := range []string{"GOROOT", "GOTOOLCHAIN", "PATH"} {
		t.Setenv(name, os.Getenv(name))
	}
}

// TestEdits finds the anchor of every edit.
func TestEdits(t *testing.T) {
	eachGo(t, func(t *testing.T) {
		tc, err := toolchainOf(t.Context(), ".")
		if err != nil {
			t.Fatal(err)
		}
		files, err := tc.files()
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range edits {
			if text := e.add + e.with; !strings.Contains(files[e.file], text) {
				t.Errorf("%s has no %q", e.file, text)
			}
			if e.why == "" {
				t.Errorf("%s: nobody knows why %q is edited", e.file, e.after+e.before+e.replace)
			}
		}
	})
}

// TestMovedAnchor checks what is said when a Go version has other sources.
func TestMovedAnchor(t *testing.T) {
	const source = "package p\n\nfunc f() {\n\tg()\n}\n\nfunc h() {\n\tg()\n\tg()\n}\n"
	for _, test := range []struct {
		edit
		want string
	}{
		{edit{file: "p.go", in: "func f() {", after: "\tg()\n", add: "\tk()\n"}, "package p\n\nfunc f() {\n\tg()\n\tk()\n}\n\nfunc h() {\n\tg()\n\tg()\n}\n"},
		{edit{file: "p.go", in: "func f() {", before: "\tg()\n", add: "\tk()\n"}, "package p\n\nfunc f() {\n\tk()\n\tg()\n}\n\nfunc h() {\n\tg()\n\tg()\n}\n"},
		{edit{file: "p.go", replace: "package p", with: "package q"}, "package q\n\nfunc f() {\n\tg()\n}\n\nfunc h() {\n\tg()\n\tg()\n}\n"},
		{edit{file: "p.go", in: "func h() {", replace: "g()", why: "a test"}, `p.go: "g()" occurs 2 times in "func h() {", not once (a test)`},
		{edit{file: "p.go", in: "func k() {", replace: "g()", why: "a test"}, `p.go: "func k() {" occurs 0 times, not once (a test)`},
	} {
		got, err := test.apply(source)
		if err != nil {
			got = err.Error()
		}
		if got != test.want {
			t.Errorf("got %q, want %q", got, test.want)
		}
	}
}

// TestOtherVersion: a Go with other sources is refused, and the message says which ones will do.
func TestOtherVersion(t *testing.T) {
	tc := toolchain{GOROOT: t.TempDir(), GOVERSION: "go1.9"}
	for _, e := range edits {
		name := filepath.Join(tc.GOROOT, "src", e.file)
		if err := errors.Join(os.MkdirAll(filepath.Dir(name), 0o777), os.WriteFile(name, []byte("package p\n"), 0o666)); err != nil {
			t.Fatal(err)
		}
	}
	_, err := tc.files()
	const want = "go1.9 cannot be simulated, as its sources are not those of Go 1.27 (use GOTOOLCHAIN="
	if err == nil || !strings.HasPrefix(err.Error(), want) {
		t.Errorf("%v, want %s", err, want)
	}
}

// TestOverlay checks that the files of an overlay are there, and that a second
// call returns the first one's.
func TestOverlay(t *testing.T) {
	keepEnvironment(t)
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	name, err := useOverlay(t, ".")
	if err != nil {
		t.Fatal(err)
	}
	b, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	var overlay struct{ Replace map[string]string }
	if err := json.Unmarshal(b, &overlay); err != nil {
		t.Fatal(err)
	}
	if len(overlay.Replace) < 10 {
		t.Errorf("%d files", len(overlay.Replace))
	}
	for _, copied := range overlay.Replace {
		if _, err := os.Stat(copied); err != nil {
			t.Error(err)
		}
	}
	first, err := os.Stat(name)
	if err != nil {
		t.Fatal(err)
	}
	again, err := useOverlay(t, ".")
	if err != nil {
		t.Fatal(err)
	}
	second, err := os.Stat(again)
	if err != nil {
		t.Fatal(err)
	}
	if again != name || !os.SameFile(first, second) {
		t.Errorf("written twice: %s and %s", name, again)
	}
}
