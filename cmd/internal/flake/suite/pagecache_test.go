package suite

import (
	"bytes"
	"errors"
	"io/fs"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

func TestRecache(t *testing.T) {
	name := filepath.Join(t.TempDir(), "x.test")
	if err := recache(name); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("without a file: %v", err)
	}
	want := make([]byte, 5<<20+1) // more than one write
	rand.NewChaCha8([32]byte{}).Read(want)
	copy(want, "#!/bin/sh\necho ran\nexit\n")
	if err := os.WriteFile(name, want, 0o777); err != nil {
		t.Fatal(err)
	}
	if err := recache(name); err != nil {
		t.Fatal(err)
	}
	if got, err := os.ReadFile(name); err != nil || !bytes.Equal(got, want) {
		t.Errorf("the copy differs: %d bytes of %d, %v", len(got), len(want), err)
	}
	if out, err := exec.Command(name).CombinedOutput(); err != nil || string(out) != "ran\n" {
		t.Errorf("the copy prints %q, %v", out, err)
	}
}
