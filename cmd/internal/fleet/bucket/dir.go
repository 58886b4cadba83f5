package bucket

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// A Dir is a bucket in a directory, which several machines may have mounted.
// Its listings fail if they cannot read the directory, its writes are synced, and
// Create excludes other processes too.
type Dir string

func (d Dir) String() string { return (&url.URL{Scheme: "file", Path: string(d)}).String() }

func (d Dir) path(key string) string { return filepath.Join(string(d), filepath.FromSlash(key)) }

// Get implements [Bucket].
func (d Dir) Get(_ context.Context, key string, limit int64) ([]byte, error) {
	f, err := os.OpenFile(d.path(key), os.O_RDONLY|syscall.O_NONBLOCK, 0) // do not wait for a FIFO
	if err != nil {
		return nil, refusal(err)
	}
	defer f.Close()
	return ReadAll(f, limit)
}

// Put implements [Bucket].
func (d Dir) Put(_ context.Context, key string, data []byte) error {
	return refusal(write(d.path(key), data, os.Rename))
}

// Create implements [Bucket].
func (d Dir) Create(_ context.Context, key string, data []byte) error {
	return refusal(write(d.path(key), data, os.Link))
}

// write writes a temporary file, and calls place to give it its name.
func write(path string, data []byte, place func(old, new string) error) error {
	dir := filepath.Dir(path)
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	f, err := os.CreateTemp(dir, ".ijongo-*")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name()) // gone after a rename
	_, err = f.Write(data)
	if err := cmp.Or(err, f.Chmod(0o644), f.Sync(), f.Close()); err != nil {
		return err
	}
	if err := place(f.Name(), path); err != nil {
		return err
	}
	return syncDir(dir)
}

func syncDir(dir string) error {
	f, err := os.Open(dir)
	if err != nil {
		return err
	}
	defer f.Close()
	if err := f.Sync(); !errors.Is(err, syscall.EINVAL) && !errors.Is(err, errors.ErrUnsupported) {
		return err
	}
	return nil // some network file systems cannot, and need not
}

// Delete implements [Bucket].
func (d Dir) Delete(_ context.Context, key string) error {
	if err := os.Remove(d.path(key)); !errors.Is(err, fs.ErrNotExist) {
		return refusal(err)
	}
	return nil
}

// List implements [Bucket].
func (d Dir) List(_ context.Context, dir string) (names []string, err error) {
	entries, err := os.ReadDir(d.path(dir))
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	if len(entries) > MaxList {
		return nil, fmt.Errorf("%w: more than %d files in %s", ErrTooLarge, MaxList, d.path(dir))
	}
	for _, e := range entries {
		if !strings.HasPrefix(e.Name(), ".") {
			names = append(names, e.Name())
		}
	}
	return names, refusal(err)
}

// refusal marks the errors that are no outage.
func refusal(err error) error {
	switch {
	case errors.Is(err, fs.ErrPermission), errors.Is(err, syscall.EROFS), errors.Is(err, syscall.ENOTDIR):
		return fmt.Errorf("%w: %w", ErrRefused, err)
	case errors.Is(err, syscall.ENOSPC), errors.Is(err, syscall.EDQUOT):
		return fmt.Errorf("%w: %w", ErrFull, err)
	}
	return err
}
