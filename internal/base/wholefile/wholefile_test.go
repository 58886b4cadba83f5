package wholefile

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestWriteReplaces: the new file has the new content and mode, and whoever had
// opened the old one still reads that.
func TestWriteReplaces(t *testing.T) {
	name := filepath.Join(t.TempDir(), "f")
	if err := Write(name, []byte("old"), 0o644); err != nil {
		t.Fatal(err)
	}
	reader, err := os.Open(name)
	if err != nil {
		t.Fatal(err)
	}
	defer reader.Close()
	if err := Write(name, []byte("new"), 0o755); err != nil {
		t.Fatal(err)
	}
	was := make([]byte, 3)
	if _, err := reader.Read(was); err != nil || string(was) != "old" {
		t.Errorf("the open file reads %q, %v", was, err)
	}
	is, err := os.ReadFile(name)
	if err != nil || string(is) != "new" {
		t.Errorf("the file holds %q, %v", is, err)
	}
	if info, err := os.Stat(name); err != nil || info.Mode() != 0o755 {
		t.Errorf("mode %v, %v", info.Mode(), err)
	}
}

// TestAnErrorLeavesNothing: a directory cannot be replaced by a file, and no
// temporary file stays beside it.
func TestAnErrorLeavesNothing(t *testing.T) {
	dir := t.TempDir()
	name := filepath.Join(dir, "taken")
	if err := os.MkdirAll(filepath.Join(name, "full"), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := Write(name, []byte("new"), 0o644); err == nil {
		t.Error("a folder was replaced")
	}
	entries, err := os.ReadDir(dir)
	if err != nil || len(entries) != 1 || !entries[0].IsDir() {
		t.Errorf("left: %v, %v", entries, err)
	}
}

func TestCopyAndJSON(t *testing.T) {
	name, copied := filepath.Join(t.TempDir(), "a"), filepath.Join(t.TempDir(), "b")
	if err := errors.Join(WriteJSON(name, []int{7}), Copy(copied, name, 0o644)); err != nil {
		t.Fatal(err)
	}
	var list []int
	if err := ReadJSON(copied, &list, ""); err != nil || len(list) != 1 || list[0] != 7 {
		t.Errorf("read %v, %v", list, err)
	}
	if err := ReadJSON(name, new(int), "delete it"); err == nil || !strings.HasPrefix(err.Error(), name+": ") || !strings.HasSuffix(err.Error(), " (delete it)") {
		t.Errorf("of another type: %v", err)
	}
	if err := ReadJSON(name+".missing", &list, ""); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("a missing file: %v", err)
	}
}

func TestCheck(t *testing.T) {
	dir := t.TempDir()
	if err := Check(filepath.Join(dir, "new")); err != nil {
		t.Error(err)
	}
	for _, name := range []string{dir, filepath.Join(dir, "missing", "new")} {
		if err := Check(name); err == nil || !strings.Contains(err.Error(), name) {
			t.Errorf("%s: error %v", name, err)
		}
	}
	if left, err := os.ReadDir(dir); len(left) > 0 || err != nil {
		t.Errorf("it leaves %v, error %v", left, err)
	}
}
