package change

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite/module"
)

// Before finds what a file was before a change. It reports false for one that has not
// changed, and returns no text for one that is new.
type Before func(name string) (old []byte, changed bool, err error)

// Resolve returns what stays the same when a branch goes on: the commit at which the work
// around dir began, MODULE@VERSION as it is, or the whole path of a patch.
func Resolve(ctx context.Context, dir, what string) (string, error) {
	if Module(what) != "" {
		return what, nil
	}
	return revision.Resolve(ctx, dir, what)
}

// Module is the path in MODULE@VERSION, and empty for a revision of git.
func Module(what string) string {
	path, version, _ := strings.Cut(what, "@")
	if version == "" || version[0] == '{' || revision.IsPatch(what) { // main@{yesterday}, a@b/fix.diff
		return ""
	}
	return path
}

// Since returns the files as they were at a revision of git, before a patch, or in another
// version of a module that the one around dir depends on, MODULE@VERSION.
func Since(ctx context.Context, dir, what string) (Before, error) {
	if path := Module(what); path != "" {
		return sinceVersion(ctx, dir, path, what)
	}
	base, err := revision.Since(ctx, dir, what)
	if err != nil {
		return nil, err
	}
	return func(name string) ([]byte, bool, error) {
		if _, changed := base.Changed[name]; !changed {
			return nil, false, nil
		}
		old, err := base.Read(ctx, name)
		return old, true, err
	}, nil
}

func sinceVersion(ctx context.Context, dir, path, what string) (Before, error) {
	now, err := module.Go(ctx, dir, "list", "-m", "-f", "{{.Dir}}", path)
	if err != nil {
		return nil, err
	}
	old, err := download(ctx, what)
	if err != nil {
		return nil, err
	}
	return Versions(strings.TrimSpace(string(now)), old), nil
}

// download returns the directory of a module in the module cache. No module around it may
// replace that version.
func download(ctx context.Context, version string) (dir string, err error) {
	out, failed := goenv.From(ctx).With("GOWORK=off").Command(ctx, os.TempDir(), "mod", "download", "-json", version).Output()
	var m struct{ Dir, Error string }
	if err := json.Unmarshal(out, &m); err != nil {
		return "", fmt.Errorf("go mod download %s: %w", version, cmp.Or(failed, err))
	}
	if m.Error != "" {
		return "", fmt.Errorf("%s (go list -m -versions %s prints what there is)", m.Error, Module(version))
	}
	return m.Dir, nil
}

// Versions returns the files of a directory as they are in another one.
func Versions(now, old string) Before {
	return func(name string) ([]byte, bool, error) {
		rel, err := filepath.Rel(now, name)
		if err != nil || !filepath.IsLocal(rel) {
			return nil, false, nil
		}
		was, err := os.ReadFile(filepath.Join(old, rel))
		if errors.Is(err, fs.ErrNotExist) {
			return nil, true, nil
		}
		if err != nil {
			return nil, false, err
		}
		is, err := os.ReadFile(name)
		return was, !bytes.Equal(is, was), err
	}
}
