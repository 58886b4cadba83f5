package packed

import (
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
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
				if err := Unpack(root); err != nil {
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

	check(t, Write(root, map[string][]byte{"sim/second.go": nil}))
	want("sim/second.go")

	// Without the stamp, the directory is the user's.
	check(t, os.Remove(filepath.Join(root, stampFile)))
	check(t, Write(root, map[string][]byte{"sim/third.go": nil}))
	want("sim/second.go")
}

func TestBadArchive(t *testing.T) {
	for _, c := range []struct {
		file string
		cut  int64
		want string
	}{{"../a.go", 0, "not a plain file in _ijongo"}, {"a.go", 4, "unexpected EOF"}, {"a.go", 100, "unexpected EOF"}} {
		root := t.TempDir()
		check(t, Write(root, map[string][]byte{c.file: nil}))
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
