package revision

import (
	"fmt"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// TestSubmodules has a repository with the submodule lib, which has the submodule deep. Each case edits a copy of it.
func TestSubmodules(t *testing.T) {
	top := t.TempDir()
	const tools = `save() { git -C "$1" add -A 2>/dev/null; git -C "$1" commit -qm "$2"; }
		add() { git -C "$1" submodule -q add "./$2" "$2"; }
		`
	sh(t, top, tools+`mkdir -p first/lib/deep; cd first
		for d in lib/deep lib .; do git init -q -b main $d; echo old >$d/a.go; done
		save lib/deep one; add lib deep; save lib one; add . lib; save . one; git checkout -qb work`)
	const commit = "echo new >lib/a.go; save lib two; save . two; "
	for i, c := range []struct{ what, script, revision, want string }{
		{"nothing", "", "main", ""},
		{"a commit", commit, "main", `lib/a.go was "old\n"`},
		{"an edit", "echo new >lib/a.go", "main", `lib/a.go was "old\n"`},
		{"a nested edit that git is told to ignore", "echo new >lib/deep/a.go; git config diff.ignoreSubmodules all", "main", `lib/deep/a.go was "old\n"`},
		{"a nested new file", "echo new >lib/deep/b.go", "main", `lib/deep/b.go was ""`},
		{"a new repository", "git init -q other; echo new >other/b.go; save other one", "main", `other/b.go was ""`},
		{"not checked out", "rm -rf lib; mkdir lib", "main", ""},
		{"changed and not checked out", commit + "rm -rf lib; mkdir lib", "main", "lib is hidden, missing true"},
		{"without the old commit", "rm -rf lib/.git lib/deep; git init -q lib; save lib other", "main", "lib is hidden, missing false"},
		{"a patch with commits", commit + "git diff main >../a.diff", filepath.Join(top, "a.diff"), "lib is hidden, missing false"},
		{"a patch with files", commit + "git diff --submodule=diff main >../b.diff", filepath.Join(top, "b.diff"), `lib/a.go was "old\n"`},
	} {
		dir := filepath.Join(top, fmt.Sprint(i))
		sh(t, top, fmt.Sprintf("%scp -R first %d; cd %[2]d; %s", tools, i, c.script))
		b, err := Since(t.Context(), dir, c.revision)
		if err != nil {
			t.Fatalf("%s: %v", c.what, err)
		}
		var got []string
		for _, name := range slices.Sorted(maps.Keys(b.Changed)) {
			old, err := b.Had(t.Context(), name)
			if err != nil {
				t.Fatalf("%s: %v", c.what, err)
			}
			got = append(got, fmt.Sprintf("%s was %q", strings.TrimPrefix(name, dir+"/"), old))
		}
		for name, s := range b.Hidden {
			got = append(got, fmt.Sprintf("%s is hidden, missing %v", strings.TrimPrefix(name, dir+"/"), s.IsMissing))
		}
		if got := strings.Join(got, "; "); got != c.want {
			t.Errorf("%s: got %s, want %s", c.what, got, c.want)
		}
	}
}
