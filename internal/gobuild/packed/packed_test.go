package packed

import (
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestUnpack(t *testing.T) {
	root := t.TempDir()
	want := func(name string) {
		t.Helper()
		var commands sync.WaitGroup
		for range 3 {
			commands.Go(func() {
				if err := unpack(root); err != nil {
					t.Error(err)
				}
			})
		}
		commands.Wait()
		if got, err := filepath.Glob(root + "/*/*/*.go"); err != nil || len(got) != 1 || got[0] != filepath.Join(root, Dir, name) {
			t.Errorf("got %q and %v, want only %s", got, err, name)
		}
	}
	check(t, os.CopyFS(root, os.DirFS("testdata/format1")))
	want("sim/first.go")

	check(t, writeArchive(root, "v0.1.0", map[string][]byte{Dir + "/sim/second.go": nil}))
	want("sim/second.go")

	// Without the stamp, the directory is the user's.
	check(t, os.Remove(filepath.Join(root, stampFile)))
	check(t, writeArchive(root, "v0.1.0", map[string][]byte{Dir + "/sim/third.go": nil}))
	want("sim/second.go")
}

func TestBadArchive(t *testing.T) {
	for _, c := range []struct {
		file string
		cut  int64
		want string
	}{{"../a.go", 0, "not a plain file in _ijongo"}, {"a.go", 4, "unexpected EOF"}, {"a.go", 100, "unexpected EOF"}} {
		root := t.TempDir()
		check(t, writeArchive(root, "v0.1.0", map[string][]byte{Dir + "/" + c.file: nil}))
		info, err := os.Stat(filepath.Join(root, Archive))
		check(t, err)
		check(t, os.Truncate(filepath.Join(root, Archive), info.Size()-c.cut))
		if err := Unpack(root); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%+v: got %v", c, err)
		}
		if left, err := os.ReadDir(root); err != nil || len(left) != 1 {
			t.Errorf("%+v: left %v, %v", c, left, err)
		}
	}
}

func TestUnpackOnce(t *testing.T) {
	root := t.TempDir()
	check(t, os.CopyFS(root, os.DirFS("testdata/format2")))
	check(t, Unpack(root))
	check(t, os.Truncate(filepath.Join(root, Archive), 0))
	if err := Unpack(root); err != nil {
		t.Errorf("got %v, want no other look at the archive", err)
	}
}

// TestDeclarations checks that the declarations compile, and have the same documentation as the runtime.
func TestDeclarations(t *testing.T) {
	root := t.TempDir()
	check(t, Write(root, Runtime{Version: "v0.1.0", Files: ijon.Files}))
	check(t, os.Remove(filepath.Join(root, APIDir, "ijongo", "go.mod")))
	t.Setenv("GOWORK", "off")
	run := func(dir string, args ...string) string {
		out, err := exec.Command("go", append([]string{"-C", filepath.Join(root, dir)}, args...)...).CombinedOutput()
		if err != nil {
			t.Fatalf("go %s: %v\n%s", args, err, out)
		}
		return strings.Join(strings.Fields(string(out)), " ")
	}
	run(APIDir, "build", "./...")
	for _, dir := range imported {
		got := run(path.Join(APIDir, runtimeInAPI, dir), "doc", "-all")
		if want := run(path.Join(Dir, dir), "doc", "-all"); got != want {
			t.Errorf("%s:\ngot  %s\nwant %s", dir, got, want)
		}
	}
}
