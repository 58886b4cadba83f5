// Package wholefile writes files as a whole: whoever reads one finds its old
// content or the new, and never a part, whatever ends the writer.
package wholefile

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"
)

// Write is like os.WriteFile, but an error leaves the file as it was. A process
// that runs the old file, or has it open, keeps it. If the writer is killed,
// a hidden file whose name ends in many digits stays beside it, which corpus.Sweep removes.
func Write(name string, data []byte, perm fs.FileMode) error {
	return write(name, bytes.NewReader(data), perm)
}

// Copy is like Write, with the content of another file.
func Copy(name, from string, perm fs.FileMode) error {
	f, err := os.Open(from)
	if err != nil {
		return err
	}
	defer f.Close() // it is only read
	return write(name, f, perm)
}

// cacheLife is how long Cache keeps a file.
const cacheLife = 30 * 24 * time.Hour

// Cache is like Write, for a file that can be made again. It makes the directory, and once a day it
// removes the files in it that have not been written for a month. Readers have to survive damage, as the
// file is not synced.
func Cache(name string, data []byte) error {
	dir := filepath.Dir(name)
	if err := errors.Join(os.MkdirAll(dir, 0o777), os.RemoveAll(name), Write(name, data, 0o644)); err != nil {
		return err
	}
	mark := filepath.Join(dir, "trimmed")
	if info, err := os.Stat(mark); err == nil && time.Since(info.ModTime()) < 24*time.Hour {
		return nil
	}
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if info, gone := e.Info(); gone == nil && time.Since(info.ModTime()) > cacheLife {
			err = errors.Join(err, os.RemoveAll(filepath.Join(dir, e.Name())))
		}
	}
	return errors.Join(err, os.WriteFile(mark, nil, 0o644))
}

// Check returns an error if Write could not make the file. It is for names of results that take long.
func Check(name string) error {
	if info, err := os.Stat(name); err == nil && !info.Mode().IsRegular() {
		return fmt.Errorf("%s is not a regular file", name)
	} else if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	temp, err := os.CreateTemp(filepath.Dir(name), ".ijongo-*")
	if cause, ok := errors.AsType[*fs.PathError](err); ok {
		return &fs.PathError{Op: "create", Path: name, Err: cause.Err}
	} else if err != nil {
		return err
	}
	return errors.Join(temp.Close(), os.Remove(temp.Name()))
}

// WriteJSON is like Write, with v as indented JSON.
func WriteJSON(name string, v any) error {
	text, err := json.MarshalIndent(v, "", "\t")
	if err != nil {
		return err
	}
	return Write(name, append(text, '\n'), 0o644)
}

// ReadJSON reads a file into v. If it does not parse, the error ends with the advice.
func ReadJSON(name string, v any, advice string) error {
	text, err := os.ReadFile(name)
	if err != nil {
		return err
	}
	if err := json.Unmarshal(text, v); err != nil {
		return fmt.Errorf("%s: %w (%s)", name, err, advice)
	}
	return nil
}

// IgnoreMissing returns err, or nil if it says that a file does not exist.
func IgnoreMissing(err error) error {
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return err
}
