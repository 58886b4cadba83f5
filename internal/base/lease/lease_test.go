package lease

import (
	"errors"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/ijongo/ijongo/internal/base/posix"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func TestReadersAndWriters(t *testing.T) {
	dir := t.TempDir()
	writer := must(Take(dir))
	if _, err := Share(dir); !errors.Is(err, ErrBusy) {
		t.Errorf("reading beside a writer: %v", err)
	}
	if err := writer.Downgrade(); err != nil {
		t.Fatal(err)
	}
	must(Share(dir))
	writer.Release()
	runtime.GC()
	if err := Remove(dir); !errors.Is(err, ErrBusy) {
		t.Errorf("removing beside a reader: %v", err)
	}
}

func TestTrimTemp(t *testing.T) {
	root := t.TempDir()
	t.Setenv("TMPDIR", root)
	with := func(name, file string) string {
		dir := filepath.Join(root, name)
		if err := errors.Join(os.Mkdir(dir, 0o700), os.WriteFile(filepath.Join(dir, file), nil, 0o600)); err != nil {
			t.Fatal(err)
		}
		return dir
	}
	killed := must(Temp("target"))
	killed.Release()
	scratch := must(os.Open(with("ijongo-00", "test")))
	defer scratch.Close()
	if err := posix.Flock(scratch, posix.Exclusive); err != nil {
		t.Fatal(err)
	}
	stays := map[string]bool{
		killed.Dir:                     false,
		with("ijongo-01", "test"):      false,
		must(Temp("target")).Dir:       true,
		scratch.Name():                 true,
		with("ijongo-target-1", "key"): true, // of an earlier release
		with("mine", File):             true,
	}
	if err := TrimTemp(); err != nil {
		t.Fatal(err)
	}
	for dir, want := range stays {
		if _, err := os.Stat(dir); (err == nil) != want {
			t.Errorf("%s should stay: %t, but Stat returns %v", dir, want, err)
		}
	}
	if left := must(os.ReadDir(root)); len(left) != 4 {
		t.Errorf("left are %v", left)
	}
}
