package bundle

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

func must(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// The fixtures are real bundles whose binaries have been replaced by a line of text.
func TestFormat1(t *testing.T) {
	b, err := Open("testdata/format1/fuzz")
	must(t, err)
	p, err := b.Owner("", "", "FuzzBoots")
	must(t, err)
	bin, err := p.Binary()
	must(t, err)
	_, err = os.Stat(filepath.Join(filepath.Dir(bin.Path), "programs/example.com/m/server"))
	must(t, err)
	sidecars := p.Fuzz.Built.Moved("/new/harness").Annotations
	if !p.Source().Simulated || bin.Manifest.Annotated() != 1 || !slices.Equal(p.Fuzz.Variables, []string{"LIMIT"}) || !slices.Equal(sidecars, []string{"/new/notes/boot.ijon"}) {
		t.Errorf("fuzz: %+v with sidecars %q and %d annotations", p.Fuzz, sidecars, bin.Manifest.Annotated())
	}

	b, err = Open("testdata/format1/tests")
	must(t, err)
	_, err = os.Stat(b.Packages[0].Path())
	must(t, err)
	if got := b.Tests; !slices.Equal(got.Flags, []string{"-tags=slow"}) || got.GOROOT == "" || !slices.Equal(got.Lines["m_test.go:24"], []string{`t.Error("known")`}) {
		t.Errorf("tests: %+v", got)
	}
}

func TestDamage(t *testing.T) {
	edit := func(old, new string) func(string) error {
		return func(dir string) error {
			text, err := os.ReadFile(filepath.Join(dir, Index))
			return errors.Join(err, os.WriteFile(filepath.Join(dir, Index), []byte(strings.Replace(string(text), old, new, 1)), 0o644))
		}
	}
	for _, c := range []struct {
		want   string
		damage func(dir string) error
	}{
		{"format 2, this ijongo reads 1", edit(`"Format": 1`, `"Format": 2, "Files": 0`)},
		{"make the bundle again", edit(`"Packages"`, `Packages`)},
		{"malformed import path", edit(`"example.com/m"`, `"../m"`)},
		{"either fuzz functions or tests", edit(`"Packages": [`, `"Packages": [null,`)},
		{"no such file", func(dir string) error { return os.Remove(filepath.Join(dir, Baseline)) }},
		{"1 byte instead of", func(dir string) error { return os.Truncate(filepath.Join(dir, Command), 1) }},
		{"no longer executable", func(dir string) error { return os.Chmod(filepath.Join(dir, "bin/0", binaryName), 0o644) }},
	} {
		dir := t.TempDir()
		must(t, os.CopyFS(dir, os.DirFS("testdata/format1/tests")))
		must(t, c.damage(dir))
		if _, err := Open(dir); err == nil || !strings.Contains(err.Error(), c.want) || errors.Is(err, fs.ErrNotExist) {
			t.Errorf("got %v, want %q", err, c.want)
		}
	}
}

func TestMatch(t *testing.T) {
	b := new(Bundle)
	for _, name := range []string{"a", "a/b", "ab"} {
		b.Packages = append(b.Packages, &Package{ImportPath: "m/" + name, Local: "./" + name, Dir: "/bundle/files/m/" + name, Fuzz: &Fuzz{Targets: []string{"FuzzX"}}})
	}
	for patterns, want := range map[string]string{
		"./...":             "m/a, m/a/b, m/ab",
		".":                 "m/a, m/a/b, m/ab",
		"./a/":              "m/a",
		"./a/...":           "m/a, m/a/b",
		"m/ab m/a... ./a":   "m/a, m/a/b, m/ab",
		"/bundle/files/m/a": "m/a",
		"a":                 "",
		"./a ./c":           "",
	} {
		found, err := b.Match(strings.Fields(patterns)...)
		if got := (&Bundle{Packages: found}).names(); got != want || (err != nil) != (want == "") {
			t.Errorf("%s: got %q, %v; want %q", patterns, got, err, want)
		}
	}
	for _, dir := range []string{"/other/node/files/m/ab", "/checkout/ab"} {
		if p, err := b.Owner("", dir, "FuzzX"); err != nil || p.ImportPath != "m/ab" {
			t.Errorf("owner of %s: %v, %v", dir, p, err)
		}
	}
	if p, err := b.Owner("", ".", "FuzzX"); err == nil {
		t.Errorf("one of three was taken for the owner: %v", p)
	}
}

func TestWrite(t *testing.T) {
	t.Chdir(t.TempDir())
	must(t, os.MkdirAll("testdata", 0o755), os.WriteFile("program", []byte("program"), 0o755), os.WriteFile("testdata/a", []byte("a"), 0o400),
		os.Symlink("a", "testdata/inside"), os.Symlink("../program", "testdata/outside"))
	write := func() error {
		w, err := Create("out", "program", new(Tests))
		if err != nil {
			return err
		}
		return errors.Join(w.Add(&Package{ImportPath: "m"}, ".", "program"), w.AddFiles(".", "m", "."), w.Commit(), w.Close())
	}
	must(t, write(), write()) // the second replaces the first, and does not include it
	must(t, os.Remove("program"), os.RemoveAll("testdata"))
	b, err := Open("out")
	must(t, err)
	for name, want := range map[string]string{"inside": "a", "outside": "program"} {
		if got, err := os.ReadFile(filepath.Join(b.Packages[0].Dir, "testdata", name)); string(got) != want {
			t.Errorf("%s: %q, %v; want %q", name, got, err, want)
		}
	}
	if left, _ := filepath.Glob("*"); len(b.Files) != 5 || len(left) != 1 {
		t.Errorf("the bundle has %v, and beside it are %q", b.Files, left)
	}
	must(t, os.WriteFile("out/files/m/notes", nil, 0o644))
	if err := write(); err == nil || !strings.Contains(err.Error(), "notes is not part of a bundle") {
		t.Errorf("replacing a bundle with a file of the user's: %v", err)
	}
}

func TestNothingLeaks(t *testing.T) {
	t.Chdir(t.TempDir())
	must(t, os.MkdirAll("m/testdata/private", 0o755), os.Chmod("m/testdata/private", 0o700), os.Mkdir("keys", 0o700),
		os.WriteFile("m/go.mod", nil, 0o644), os.WriteFile("m/testdata/own.pem", nil, 0o600), os.WriteFile("keys/key.pem", nil, 0o644))
	write := func() error {
		w, err := Create("out", "m/go.mod", new(Tests))
		must(t, err)
		defer func() { must(t, w.Close()) }()
		if err := w.Add(&Package{ImportPath: "m"}, "m", "m/go.mod"); err != nil {
			return err
		}
		return w.Commit()
	}
	must(t, write())
	for name, want := range map[string]fs.FileMode{"own.pem": 0o600, "private": 0o700} {
		if info, err := os.Stat("out/files/m/testdata/" + name); err != nil || info.Mode().Perm() != want {
			t.Errorf("%s: got %v and %v, want mode %v", name, info, err, want)
		}
	}
	keys, err := filepath.Abs("keys")
	must(t, err, os.Symlink(keys, "m/hop"))
	for _, target := range []string{keys, "../../keys/key.pem", "../hop", "../.."} {
		must(t, os.Symlink(target, "m/testdata/link"))
		if err := write(); err == nil || !strings.Contains(err.Error(), "leads out of the module") {
			t.Errorf("a link to %s: %v", target, err)
		}
		must(t, os.Remove("m/testdata/link"))
	}
	must(t, os.RemoveAll("m/testdata"), os.Symlink(keys, "m/testdata"))
	if err := write(); err == nil || !strings.Contains(err.Error(), "leads out of the module") {
		t.Errorf("testdata as a link: %v", err)
	}
}
