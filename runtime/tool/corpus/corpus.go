//go:build go1.27

package corpus

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"time"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

const (
	nameLen    = 16
	tempPrefix = ".ijongo-"
)

// An Entry is one input and the name of its file.
type Entry struct {
	Name string
	Data []byte
}

// A BadEntry is a file that is not a valid entry, and the reason. The file is left in
// place.
type BadEntry struct {
	Path string
	Err  error
}

func (b *BadEntry) Error() string { return b.Path + ": " + b.Err.Error() }

func (b *BadEntry) Unwrap() error { return b.Err }

// Why a file is bad.
var (
	ErrContent = errors.New("the content does not match the name (restore the file, or delete it)")
	ErrTooLong = fmt.Errorf("longer than %d bytes, the longest input", wire.MaxInput)
)

// Name is the name of the file that holds data.
func Name(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:nameLen/2])
}

// Add writes data to its file in dir unless it is there already. When there
// is an error, nothing of data is left in dir.
func Add(dir string, data []byte) (name string, added bool, err error) {
	name = Name(data)
	path := filepath.Join(dir, name)
	if old, err := os.ReadFile(path); err == nil && bytes.Equal(old, data) {
		return name, false, nil
	}
	if err := write(dir, path, data); err != nil {
		return name, false, err
	}
	return name, true, nil
}

// write makes data appear in dir at path, complete.
func write(dir, path string, data []byte) error {
	if len(data) > wire.MaxInput {
		return &BadEntry{path, ErrTooLong}
	}
	f, err := os.CreateTemp(dir, tempPrefix+"*")
	if err != nil {
		return err
	}
	_, err = f.Write(data)
	err = cmp.Or(err, f.Chmod(0o644), f.Close()) // a corpus is there to be shared
	if err == nil {
		err = os.Rename(f.Name(), path)
	}
	if err != nil {
		os.Remove(f.Name()) // the first error is the one to report
	}
	return err
}

// Load reads the entries of dir, sorted by name. Invalid files are reported in bad and
// left in place. Directories and names that begin with a dot are skipped.
func Load(dir string) (entries []Entry, bad []*BadEntry, err error) {
	all, err := os.ReadDir(dir)
	if err != nil {
		return nil, nil, err
	}
	for _, e := range all {
		name := e.Name()
		if e.IsDir() || strings.HasPrefix(name, ".") {
			continue
		}
		data, err := read(filepath.Join(dir, name))
		if os.IsNotExist(err) {
			continue // removed since the directory was listed
		}
		if err == nil && IsName(name) && Name(data) != name {
			err = ErrContent
		}
		if err != nil {
			bad = append(bad, &BadEntry{filepath.Join(dir, name), err})
			continue
		}
		entries = append(entries, Entry{name, data})
	}
	return entries, bad, nil
}

// Sweep removes the temporary files of writers that were killed: those that
// are older than age, which is 0 where no other process adds to dir.
func Sweep(dir string, age time.Duration) error {
	all, err := os.ReadDir(dir)
	if err != nil {
		return err
	}
	for _, e := range all {
		if !isTemporary(e.Name()) || age > 0 && !older(e, age) {
			continue
		}
		if err := os.Remove(filepath.Join(dir, e.Name())); err != nil && !os.IsNotExist(err) {
			return err
		}
	}
	return nil
}

// isTemporary reports whether a file is one that [Add] or the command's package wholefile has yet to rename. That package
// puts a dot before the final name, and a random 63-bit number after it.
func isTemporary(name string) bool {
	const leastDigits = 12
	digits := len(name) - len(strings.TrimRight(name, "0123456789"))
	return strings.HasPrefix(name, tempPrefix) || strings.HasPrefix(name, ".") && digits >= leastDigits
}

// older reports whether a file was last written longer ago than age.
func older(e os.DirEntry, age time.Duration) bool {
	info, err := e.Info()
	return err == nil && time.Since(info.ModTime()) > age
}

// read reads a file that is no longer than an input may be.
func read(path string) ([]byte, error) {
	info, err := os.Stat(path)
	if err != nil {
		return nil, cause(err)
	}
	if !info.Mode().IsRegular() {
		return nil, errors.New("not a regular file")
	}
	if info.Size() > wire.MaxInput {
		return nil, ErrTooLong
	}
	data, err := os.ReadFile(path)
	return data, cause(err)
}

// cause drops the path that a BadEntry names anyway.
func cause(err error) error {
	if p, ok := errors.AsType[*os.PathError](err); ok {
		return p.Err
	}
	return err
}

// IsName reports whether a file of that name is one that Add writes.
func IsName(s string) bool { return len(s) == nameLen && strings.Trim(s, "0123456789abcdef") == "" }
