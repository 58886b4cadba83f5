package golist

import (
	"crypto/sha256"
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestAddFileSeesAnEditThatKeepsSizeAndTime(t *testing.T) {
	path, sums := filepath.Join(t.TempDir(), "main.go"), map[string]bool{}
	for _, text := range []string{"a < b", "a > b"} {
		if err := errors.Join(os.WriteFile(path, []byte(text), 0o666), os.Chtimes(path, time.Time{}, time.Unix(1, 0))); err != nil {
			t.Fatal(err)
		}
		h := sha256.New()
		AddFile(h, path)
		sums[string(h.Sum(nil))] = true
	}
	if len(sums) != 2 {
		t.Error("both texts have the same hash")
	}
}
