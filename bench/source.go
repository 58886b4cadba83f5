package main

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/cmd/bench/runner"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite/module"
)

// A source is a copy of the repository with its ijongo command. A measurement may edit it, and is
// not disturbed by edits of the checkout.
type source struct {
	commit  string // "" is the checkout
	command string // "" until it is built

	name   string // the short hash of the commit, or "checkout"
	root   string
	origin origin
}

// checkOut makes the copy and the command.
func (s *source) checkOut(ctx context.Context, dir string) (err error) {
	if err := s.copyTo(ctx, dir); err != nil {
		return err
	}
	if s.command != "" {
		s.command, err = filepath.Abs(s.command)
		return err
	}
	s.command = filepath.Join(s.root, "ijongo")
	_, err = command(ctx, s.root, "go", "build", "-buildvcs=false", "-o", s.command, "./cmd/ijongo")
	return err
}

// copyTo makes the copy in a directory of its name below dir. That path is the same each time,
// so that the build cache serves without -trimpath too.
func (s *source) copyTo(ctx context.Context, dir string) error {
	s.name, s.origin = "checkout", here(ctx)
	if s.commit != "" {
		hash, err := command(ctx, ".", "git", "rev-parse", "--verify", "--short=7", "--end-of-options", s.commit+"^{commit}")
		if err != nil {
			return err
		}
		s.name = strings.TrimSpace(string(hash))
		s.origin.Commit = s.name
	}
	s.root = filepath.Join(dir, s.name, "src")
	if err := errors.Join(os.RemoveAll(s.root), os.MkdirAll(s.root, 0o777)); err != nil {
		return err
	}
	if s.commit == "" {
		return s.copy(ctx, ".")
	}
	return s.extract(ctx)
}

// extract copies the files of the commit.
func (s *source) extract(ctx context.Context) error {
	archive := filepath.Join(s.root, "source.tar")
	if _, err := command(ctx, ".", "git", "archive", "-o", archive, s.name, "--", "."); err != nil {
		return err
	}
	_, err := command(ctx, s.root, "tar", "-xf", archive)
	return err
}

// copy copies the files of the checkout below a path that git does not ignore.
func (s *source) copy(ctx context.Context, path string) error {
	names, err := command(ctx, ".", "git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", "--", path)
	if err != nil {
		return err
	}
	for name := range strings.FieldsFuncSeq(string(names), func(r rune) bool { return r == 0 }) {
		// A file that is missing has been deleted, and that is not yet committed.
		if err := copyEntry(name, filepath.Join(s.root, name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// copyEntry copies a file or a symbolic link.
func copyEntry(from, to string) error {
	if err := os.MkdirAll(filepath.Dir(to), 0o777); err != nil {
		return err
	}
	if target, err := os.Readlink(from); err == nil {
		return os.Symlink(target, to)
	}
	text, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return os.WriteFile(to, text, 0o666)
}

// harness returns the directory of a harness in the copy, ready to be built without a network.
// A harness or sidecar that the commit lacks comes from the checkout.
func (s *source) harness(ctx context.Context, b runner.Build) (dir string, err error) {
	for _, path := range append([]string{b.Dir}, b.Sidecars...) {
		if _, err = os.Stat(filepath.Join(s.root, path)); errors.Is(err, fs.ErrNotExist) {
			err = s.copy(ctx, path)
		}
		if err != nil {
			return "", err
		}
	}
	dir = filepath.Join(s.root, b.Dir)
	if ctx, err = module.With(ctx, dir, b.With); err != nil {
		return "", err
	}
	_, err = goenv.From(ctx).Go(ctx, dir, "list", "-deps", "-test", "./...") // downloads the modules
	return dir, err
}
