package results

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestMake(t *testing.T) {
	top := t.TempDir()
	for _, dir := range []string{".ijongo/FuzzA/failures", ".ijongo/test", "elsewhere"} {
		if err := Make(filepath.Join(top, dir)); err != nil {
			t.Fatal(err)
		}
	}
	if text, err := os.ReadFile(filepath.Join(top, ".ijongo", ".gitignore")); string(text) != "*\n" {
		t.Errorf("%q, %v", text, err)
	}
	if found, _ := filepath.Glob(filepath.Join(top, "*", ".gitignore")); len(found) != 1 {
		t.Errorf("there are %q", found)
	}
}

func TestMakeWithoutPermission(t *testing.T) {
	dir := "/sys/ijongo" // where nobody may make one, not even root
	if err := Make(dir); err == nil || !strings.HasSuffix(err.Error(), "(write -dir DIR to keep the results elsewhere)") {
		t.Error(err)
	}
}

func TestLock(t *testing.T) {
	dir, busy := t.TempDir(), errors.New("busy")
	for range 2 { // closing releases it
		lock, err := Lock(dir, busy)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := Lock(dir, busy); !errors.Is(err, busy) {
			t.Errorf("a second lock: %v", err)
		}
		if err := lock.Close(); err != nil {
			t.Fatal(err)
		}
	}
}
