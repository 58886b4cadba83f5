package module

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// A shared module is in a directory beside what the go command has compiled, whose
// name is the hash of its files. The go command finds compiled packages only if they
// are in the same directory again; so those of the runtime are built once, and not
// for each copy.
type shared struct {
	dir   string
	files map[string]File
}

func (b *Build) newShared(files []Source) (*shared, error) {
	cache, err := b.env.Go(context.Background(), "", "env", "GOCACHE")
	if err != nil {
		return nil, fmt.Errorf("go env GOCACHE: %w", err)
	}
	s := &shared{files: map[string]File{}}
	h := sha256.New()
	for _, f := range files {
		fmt.Fprintf(h, "%s %d\n%s", f.Name, len(f.Data), f.Data)
		s.files[f.Name] = File{Data: f.Data, mode: 0o444}
	}
	s.dir = filepath.Join(strings.TrimSpace(string(cache)), "ijongo", fmt.Sprintf("%x", h.Sum(nil))[:16])
	return s, nil
}

// write writes the directory if it is not there, and removes those that no copy has
// been made with for a month.
func (s *shared) write(ctx context.Context) error {
	now := time.Now()
	if os.Chtimes(s.dir, now, now) == nil {
		return nil
	}
	old, err := filepath.Glob(filepath.Join(filepath.Dir(s.dir), "*"))
	for _, dir := range old {
		if info, statErr := os.Stat(dir); statErr == nil && now.Sub(info.ModTime()) > 30*24*time.Hour {
			err = errors.Join(err, os.RemoveAll(dir))
		}
	}
	return errors.Join(err, s.create(ctx))
}

// create writes the files beside the directory, and renames them unless another process has been faster.
// Containers may share the cache, so no process can tell whether the unfinished files of another are in use.
func (s *shared) create(ctx context.Context) (err error) {
	parent := filepath.Dir(s.dir)
	if err := os.MkdirAll(parent, 0o777); err != nil {
		return err
	}
	tmp, err := os.MkdirTemp(parent, "unfinished-")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(tmp)) }()
	fresh := filepath.Join(tmp, "new")
	if err := writeTree(ctx, fresh, s.files); err != nil {
		return err
	}
	err = os.Rename(fresh, s.dir)
	if errors.Is(err, fs.ErrExist) {
		return nil
	}
	return err
}
