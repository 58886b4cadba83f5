package module

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
)

// A process in another container has an ID that means nothing here, and may be writing the same directory.
func TestSharedDirectoryIsWrittenOnce(t *testing.T) {
	const writers, files = 4, 200
	cache := t.TempDir()
	s := &shared{dir: filepath.Join(cache, "hash"), files: map[string]File{}}
	for i := range files {
		s.files[fmt.Sprint(i, ".go")] = File{Data: []byte("package p"), mode: 0o444}
	}
	foreign := filepath.Join(cache, scratchPrefix+"hash-2147483647-1")
	if err := os.Mkdir(foreign, 0o777); err != nil {
		t.Fatal(err)
	}
	done := make(chan error)
	for range writers {
		go func() { done <- s.write(t.Context()) }()
	}
	for range writers {
		if err := <-done; err != nil {
			t.Error(err)
		}
	}
	if list, err := os.ReadDir(s.dir); err != nil || len(list) != files {
		t.Errorf("the directory has %d files, want %d (%v)", len(list), files, err)
	}
	if list, err := os.ReadDir(cache); err != nil || len(list) != 2 || list[0].Name() != filepath.Base(foreign) {
		t.Errorf("the cache has %v, want the directory and the files of the other process (%v)", list, err)
	}
}
