package revision

import (
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

const filler = "// 1\n// 2\n// 3\n// 4\n// 5\n// 6\n// 7\n// 8\n"

// before are the Go files of the first commit, by their names in the last.
var before = map[string]string{
	"p/edit.go":     "package p\n" + filler + "var a = 1\n\n" + filler + "var gone = 1\n",
	"p/new näme.go": "package p\n// moved\n" + filler + filler + "var b = 1\n",
	"p/crlf.go":     "package p\r\nvar c = 1\r\n",
	"p/open.go":     "package p\nvar d = 1",
	"p/fresh.go":    "",
}

// history makes a repository new with three commits, and old with the first.
func history(t *testing.T) (top string) {
	top = t.TempDir()
	for name, text := range before {
		if text != "" {
			write(t, filepath.Join(top, "old", strings.Replace(name, "new näme", "moved", 1)), text)
		}
	}
	sh(t, top, `
		cd old; printf '\0a' >p/logo.png; echo 'package dead' >p/dead.go; echo 'package m' >edit.go
		cp -R . ../new; cd ../new
		commit() { git add -A; git commit -qm "$1"; }
		edit() { perl -pi -e "$1" p/*.go; }
		git init -q; commit one
		edit 's/= 1/= 2/; s/^var gone.*\n//'; printf '\0b' >p/logo.png; rm p/dead.go; commit two
		edit 's/= 2/= 3/'; mv p/moved.go 'p/new näme.go'; echo 'var fresh = 0' >p/fresh.go; commit three`)
	return top
}

func sh(t *testing.T, dir, script string) {
	t.Helper()
	cmd := exec.Command("sh", "-ec", script)
	cmd.Dir = dir
	cmd.Env = append(os.Environ(), "LC_ALL=C", "GIT_CONFIG_GLOBAL="+os.DevNull,
		"GIT_AUTHOR_NAME=a", "GIT_AUTHOR_EMAIL=a@example.com", "GIT_COMMITTER_NAME=a", "GIT_COMMITTER_EMAIL=a@example.com")
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v: %s", script, err, out)
	}
}

func checkBase(t *testing.T, dir, revision string, want map[string]string) {
	t.Helper()
	b, err := Since(t.Context(), filepath.Join(dir, "p"), revision)
	if err != nil {
		t.Fatal(err)
	}
	for name, text := range want {
		name = filepath.Join(dir, name)
		_, changed := b.Changed[name]
		old, err := b.Had(t.Context(), b.Former(name))
		if !changed || err != nil || strings.ReplaceAll(string(old), "\r", "") != strings.ReplaceAll(text, "\r", "") {
			t.Errorf("%s: changed %v, was %q (%v), want %q", name, changed, old, err, text)
		}
	}
	for name, want := range map[string]bool{"p/logo.png": true, "p/dead.go": true, "p/moved.go": true, "edit.go": false} {
		if _, changed := b.Changed[filepath.Join(dir, name)]; changed != want {
			t.Errorf("%s: changed %v, want %v", name, changed, want)
		}
	}
}

func TestPatchForms(t *testing.T) {
	top := history(t)
	dir, patch := filepath.Join(top, "new"), filepath.Join(top, "a@b.diff")
	noRenames := maps.Clone(before)
	noRenames["p/new näme.go"] = ""
	for command, want := range map[string]map[string]string{
		"git diff HEAD~2":                                             before,
		"git diff HEAD~2 --binary":                                    before,
		"git diff HEAD~2 -U0":                                         before,
		"git diff HEAD~2 -U1 --stat":                                  before,
		"git diff HEAD~2 --no-prefix":                                 before,
		"git diff HEAD~2 | perl -pe 's/$/  /'":                        before,
		"git diff HEAD~2 --color":                                     before,
		"git diff HEAD~2 | perl -pe 's/\\n/\\r\\n/'":                  before,
		"git diff HEAD~2 | perl -pe 's/^ $//'":                        before,
		"git diff HEAD~2 | perl -pe 's/ -7,(\\d+) \\+7,/ -3,$1 +3,/'": before,
		`printf %s "$(git diff HEAD~2)"`:                              before,
		"git -c diff.mnemonicPrefix diff HEAD~2":                      before,
		"git -c core.quotePath=no diff --no-prefix HEAD~2":            before,
		"git format-patch --stdout HEAD~2":                            before,
		"git diff HEAD~2 --no-renames":                                noRenames,
		"cd ..; diff -ruN -x .git old new":                            noRenames,
		"cd ..; diff -ru -x .git old new":                             noRenames,
		`diff -ruN -x .git ../old "$PWD"`:                             noRenames,
		"diff -ruN -x .git ../old .":                                  noRenames,
		"cd ..; git -C new checkout-index -a --prefix=../copy/; git diff --no-index old copy": before,
	} {
		t.Run(command, func(t *testing.T) {
			sh(t, dir, "{ "+command+" || test $? = 1; } >'"+patch+"'")
			checkBase(t, dir, patch, want)
		})
	}
	t.Run("revision", func(t *testing.T) { checkBase(t, dir, "HEAD~2", before) })
}

func TestEmptyPatch(t *testing.T) {
	dir := t.TempDir()
	write(t, filepath.Join(dir, "empty.diff"), "")
	if b, err := Since(t.Context(), dir, filepath.Join(dir, "empty.diff")); err != nil || len(b.Changed) > 0 {
		t.Errorf("got %v, %v, want no changes", b, err)
	}
}

func TestBadPatches(t *testing.T) {
	dir := t.TempDir()
	write(t, filepath.Join(dir, "m.go"), "a\nb\nc\n")
	const head = "--- a/m.go\n+++ b/m.go\n"
	for text, want := range map[string]string{
		head + "@@ -1,3 +1,3 @@\n a\n-b\n+x\n c\n":     "m.go:1: not as the patch leaves it",
		head + "@@ -1,3 +1,2 @@\n a\n b\n-c\n":         "m.go:1: not as the patch leaves it",
		head + "@@ -2 +2 @@\n-b\n+c\n":                 "m.go:2: not as the patch leaves it",
		head + "@@ -1,3 +1,3 @@\n a\n-x\n":             "x.diff:3:1: fragment header miscounts lines",
		"--- m.go\n+++ /dev/null\n@@ -1 +0,0 @@\n-a\n": "m.go: the patch deletes it",
		"--- /dev/null\n+++ n.go\n@@ -0,0 +1 @@\n+a\n": "n.go: no such file in",
		"2c2\n< x\n---\n> b\n":                         "x.diff:1:1: not a unified diff",
		"commit 1\ndiff --cc m.go\n@@@ -1 -1 +1 @@@\n": "x.diff:2:1: a combined diff",
	} {
		write(t, filepath.Join(dir, "x.diff"), text)
		if _, err := Since(t.Context(), dir, filepath.Join(dir, "x.diff")); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want %s", text, err, want)
		}
	}
}
