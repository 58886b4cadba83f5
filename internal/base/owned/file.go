package owned

import (
	"crypto/sha256"
	"debug/buildinfo"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"

	"github.com/ijongo/ijongo/internal/base/wholefile"
)

// A Kind reports whether a file has a format that ijongo generates, and that nobody edits.
type Kind func(*os.File) bool

// The generated formats. Their files may be replaced even if another machine has written them, as in CI.
var (
	Page     = beginsWith(`<!doctype html>\n(?s:.*)"Content-Security-Policy" content="default-src &#39;none&#39;; `)
	JUnit    = beginsWith(`<\?xml .*\n<testsuites>`)
	Coverage = beginsWith(`\{\s*"Format": ?"ijongo |ijongo coverage |TN:\nSF:|<\?xml .*\n(<!DOCTYPE coverage |<UCIS )`)
)

func beginsWith(pattern string) Kind {
	return func(f *os.File) bool {
		head := make([]byte, 512)
		n, _ := f.ReadAt(head, 0) // what cannot be read does not match
		return regexp.MustCompile(`\A(?:` + pattern + `)`).Match(head[:n])
	}
}

// Binary is the kind of test binaries, and of mutators for AFL++.
func Binary(f *os.File) bool {
	info, err := buildinfo.Read(f)
	return err == nil && (strings.HasSuffix(info.Path, ".test") || strings.HasPrefix(info.Path, "github.com/ijongo/ijongo/runtime/"))
}

// Editable is the kind of what users go on to edit, such as a scenario or a bug report. Its format proves nothing.
func Editable(*os.File) bool { return false }

// Check returns an error if writing a file would fail, or would lose something of the user's. Nothing is lost if
// the file is missing, empty, of the given kind, or still as [Write] has left it.
func Check(name string, kind Kind) error {
	info, err := os.Stat(name)
	switch {
	case err != nil || info.IsDir():
		return wholefile.Check(name)
	case !info.Mode().IsRegular() || info.Size() == 0: // such as /dev/stdout, or what mktemp has made
		return nil
	}
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close() // it is only read
	if kind(f) {
		return nil
	}
	data, err := io.ReadAll(f)
	if err != nil {
		return err
	}
	if _, err := os.Stat(receipt(name, data)); err != nil {
		return fmt.Errorf("%s exists, and is not as ijongo has written it (name another file, or remove it)", name)
	}
	return nil
}

// Write writes a file that has passed [Check], as a whole if it can. A link keeps its place, and a file its mode.
func Write(name string, data []byte, perm fs.FileMode) error {
	if err := replace(name, data, perm); err != nil {
		return err
	}
	if file := receipt(name, data); file != "" {
		_ = wholefile.Cache(file, nil) // without it, the next Check refuses the file
	}
	return nil
}

func replace(name string, data []byte, perm fs.FileMode) error {
	old, err := os.Stat(name)
	if err != nil {
		return wholefile.Write(name, data, perm)
	}
	if !old.Mode().IsRegular() {
		return os.WriteFile(name, data, perm)
	}
	if name, err = filepath.EvalSymlinks(name); err != nil {
		return err
	}
	perm = old.Mode().Perm() | perm&0o100
	err = wholefile.Write(name, data, perm)
	// A container may have only this file of the host, in a directory that it cannot write to.
	if errors.Is(err, syscall.EBUSY) || errors.Is(err, syscall.EROFS) || errors.Is(err, fs.ErrPermission) {
		return errors.Join(os.WriteFile(name, data, perm), os.Chmod(name, perm))
	}
	return err
}

// receipt returns the file in the user's cache whose existence says that Write has written data to name. It returns ""
// if there is no cache.
func receipt(name string, data []byte) string {
	cache, noCache := os.UserCacheDir()
	abs, err := filepath.Abs(name)
	if noCache != nil || err != nil {
		return ""
	}
	return filepath.Join(cache, "ijongo", "written", fmt.Sprintf("%.8x-%.16x", sha256.Sum256([]byte(abs)), sha256.Sum256(data)))
}
