// Package revision asks git what has changed since a branch began.
package revision

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
)

// A Base is the newest commit that the work tree has in common with a revision, or what there was
// before a patch.
type Base struct {
	Root    string            // top directory of the work tree
	Changed map[string]string // files that differ from it or that git does not know, and what git calls them

	// Hidden has the submodules that have changed and cannot be compared, by their directories. The files of all
	// other submodules are in Changed.
	Hidden map[string]Submodule

	read   func(ctx context.Context, path string) ([]byte, error) // by what git called the file in the base
	former map[string]string                                      // the old names of renamed files
	lost   map[string]bool                                        // the files whose old text a patch does not tell
	old    map[string]entry                                       // all files of a commit; nil for other bases
}

// A Submodule is one whose files cannot be compared with the base.
type Submodule struct {
	Why       string
	IsMissing bool // it is not checked out, so even today's files are unknown
}

// IsCommit reports whether the repository around dir has a commit, branch or tag with a name.
func IsCommit(ctx context.Context, dir, name string) bool {
	_, err := git(ctx, dir, "rev-parse", "--quiet", "--verify", "--end-of-options", name+"^{commit}")
	return err == nil
}

// Resolve finds the newest commit that the work tree around dir has in common with a revision. Of
// a patch it returns the whole path.
func Resolve(ctx context.Context, dir, revision string) (string, error) {
	if IsPatch(revision) {
		return filepath.Abs(revision)
	}
	commit, err := git(ctx, dir, "merge-base", "HEAD", revision)
	if exit, ok := errors.AsType[*exec.ExitError](err); ok && exit.ExitCode() == 1 {
		return "", fmt.Errorf("HEAD and %s have no commit in common, as in a shallow clone, which needs git fetch --unshallow", revision)
	}
	return strings.TrimSpace(commit), err
}

// Since finds the base of the work tree around dir, and what has changed there. Files are
// called what the go command calls them.
func Since(ctx context.Context, dir, revision string) (*Base, error) {
	if IsPatch(revision) {
		return sincePatch(dir, revision)
	}
	top, err := git(ctx, dir, "rev-parse", "--show-toplevel")
	if err != nil {
		return nil, err
	}
	top = strings.TrimSuffix(top, "\n")
	commit, err := Resolve(ctx, dir, revision)
	if err != nil {
		return nil, err
	}
	c := comparison{top: top, old: map[string]entry{}, former: map[string]string{}, hidden: map[string]Submodule{}}
	if err := c.add(ctx, "", commit); err != nil {
		return nil, err
	}
	return Base{Hidden: c.hidden, read: c.read, former: c.former, old: c.old}.named(dir, top, c.changed)
}

// named completes a base with the names that the go command uses in dir. Changed and b.Hidden have paths below top.
func (b Base) named(dir, top string, changed []string) (*Base, error) {
	seen, err := seenFrom(dir)
	if err != nil {
		return nil, err
	}
	hidden := b.Hidden
	b.Root, b.Changed, b.Hidden = seen(top), map[string]string{}, map[string]Submodule{}
	for _, name := range changed {
		if name != "" {
			b.Changed[seen(filepath.Join(top, filepath.FromSlash(name)))] = name
		}
	}
	for name, s := range hidden {
		b.Hidden[seen(filepath.Join(top, filepath.FromSlash(name)))] = s
	}
	return &b, nil
}

// seenFrom returns what the go command calls a file if it runs in dir. If that is below a
// symbolic link, git calls it something else.
func seenFrom(dir string) (func(file string) string, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	real, err := filepath.EvalSymlinks(dir)
	return func(file string) string {
		if path, err := filepath.Rel(real, file); err == nil {
			return filepath.Join(dir, path)
		}
		return file
	}, err
}

// Former returns the name that a changed file had in the base, which is its own unless it has been renamed.
func (b *Base) Former(name string) string {
	if former := b.former[b.Changed[name]]; former != "" {
		return filepath.Join(b.Root, filepath.FromSlash(former))
	}
	return name
}

// Had returns what the base had under the name of a changed file. It returns nil if there was no such file, or if
// [Base.IsLost] reports true.
func (b *Base) Had(ctx context.Context, name string) ([]byte, error) {
	return b.read(ctx, b.Changed[name])
}

// IsLost reports whether the old text of a changed file is unknown, as that of a binary file is after a patch.
func (b *Base) IsLost(name string) bool { return b.lost[b.Changed[name]] }

// IsIgnored reports whether a file of the work tree has no history, because git ignores it.
func (b *Base) IsIgnored(name string) bool {
	path, err := filepath.Rel(b.Root, name)
	if b.old == nil || err != nil || !filepath.IsLocal(path) {
		return false
	}
	_, isInBase := b.old[filepath.ToSlash(path)]
	return !isInBase && b.Changed[name] == ""
}

func git(ctx context.Context, dir string, args ...string) (string, error) {
	cmd := exec.CommandContext(ctx, "git", args...)
	cmd.Dir = dir
	var stdout, stderr bytes.Buffer
	cmd.Stdout, cmd.Stderr = &stdout, &stderr
	if err := cmd.Run(); err != nil {
		return "", fmt.Errorf("git %s: %w: %s", strings.Join(args, " "), err, bytes.TrimSpace(stderr.Bytes()))
	}
	return stdout.String(), nil
}
