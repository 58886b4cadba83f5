package owned

import (
	"errors"
	"os"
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

func inEmptyHome(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("HOME", t.TempDir())
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
}

func TestEditedFileIsKept(t *testing.T) {
	inEmptyHome(t)
	must(t, Check("a", Editable), Write("a", []byte("kill a\n"), 0o644), Check("a", Editable))
	must(t, os.WriteFile("copy", []byte("kill a\n"), 0o644), os.WriteFile("a", []byte("kill b\n"), 0o644))
	for _, name := range []string{"a", "copy", ".", "missing/a"} {
		if Check(name, Editable) == nil {
			t.Errorf("%s may be overwritten", name)
		}
	}
}

func TestKinds(t *testing.T) {
	self, err := os.Executable()
	must(t, err)
	inEmptyHome(t)
	must(t, os.WriteFile("empty", nil, 0o600), os.WriteFile("index.html", []byte("<!doctype html>\n<p>mine"), 0o600),
		os.WriteFile("junit", []byte("<?xml version=\"1.0\"?>\n<testsuites>\n"), 0o600))
	for name, want := range map[string]string{"empty": "page junit binary", os.DevNull: "page junit binary", "index.html": "", "junit": "junit", self: "binary"} {
		for word, kind := range map[string]Kind{"page": Page, "junit": JUnit, "binary": Binary} {
			if err := Check(name, kind); (err == nil) != strings.Contains(want, word) {
				t.Errorf("a %s over %s: %v", word, name, err)
			}
		}
	}
}

func TestWriteKeepsLinkAndMode(t *testing.T) {
	inEmptyHome(t)
	must(t, os.WriteFile("private", nil, 0o600), os.Symlink("private", "link"), Write("link", []byte("new"), 0o644))
	if info, err := os.Stat("private"); err != nil || info.Size() != 3 || info.Mode() != 0o600 {
		t.Errorf("got %v and %v, want 3 bytes with mode 0600", info, err)
	}
}

func TestAdded(t *testing.T) {
	inEmptyHome(t)
	must(t, os.Mkdir("sub", 0o755), os.WriteFile("sub/a", []byte("a"), 0o644), os.WriteFile("gone", nil, 0o644), Seal("."))
	must(t, os.Remove("gone"), os.WriteFile("sub/notes", nil, 0o644), os.Symlink("sub", "link"))
	if added, err := Added("."); err != nil || !slices.Equal(added, []string{"link", "sub/notes"}) {
		t.Errorf("got %q and %v", added, err)
	}
	must(t, os.WriteFile("sub/a", []byte("b"), 0o644))
	if _, err := Added("."); err == nil || !strings.Contains(err.Error(), "sub/a has changed") {
		t.Errorf("after an edit: %v", err)
	}
}

func TestListFormat1(t *testing.T) {
	if added, err := Added("../../../testdata/stored/files1"); err != nil || !slices.Equal(added, []string{"added", "go.mod"}) {
		t.Errorf("got %q and %v", added, err)
	}
}
