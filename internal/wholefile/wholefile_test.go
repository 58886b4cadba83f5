package wholefile

import (
	"os"
	"path/filepath"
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
