package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

// TestContainerCommand pretends that this is another system, for the command and for the go command.
func TestContainerCommand(t *testing.T) {
	root := t.TempDir()
	if err := os.CopyFS(root, fstest.MapFS{
		"go.mod":      {Data: []byte("module m\n\ngo 1.26\n")},
		"a/a_test.go": {Data: []byte("package a\n")},
	}); err != nil {
		t.Fatal(err)
	}
	t.Chdir(filepath.Join(root, "a"))
	t.Setenv("GOWORK", "off")
	defer func(goos string) { hostOS = goos }(hostOS)
	for _, c := range []struct{ goos, args, want string }{
		{"darwin", "test -ci .", " -v " + root + ":" + root + " -w " + root + "/a golang:1.27 sh -c 'go install "},
		{"darwin", "overlay", `"$@"' ijongo overlay` + "\n"},
		{"darwin", "init ./server", `"$@"' ijongo init ./server` + "\n"},
		{"windows", "fuzz .", " -v " + root + ":/src -w /src/a golang:1.27 "},
	} {
		hostOS = c.goos
		t.Setenv("GOOS", c.goos)
		var out strings.Builder
		if code := run(t.Context(), strings.Fields(c.args), &out, &out); code != 2 || !strings.Contains(out.String(), c.want) {
			t.Errorf("%s on %s: exit code %d, want 2 and %q in\n%s", c.args, c.goos, code, c.want, &out)
		}
	}
}
