package change

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"strings"

	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/rewrite/module"
)

// Resolve returns what stays the same when a branch goes on: the commit at which the work around dir began,
// MODULE@VERSION as it is, or the whole path of a patch. A branch or tag such as lib@1.2 comes before a module.
func Resolve(ctx context.Context, dir, what string) (string, error) {
	if Module(what) != "" && !revision.IsCommit(ctx, dir, what) {
		return what, nil
	}
	return revision.Resolve(ctx, dir, what)
}

// Module is the path in MODULE@VERSION, and empty for a commit or a patch. Its argument is a result of [Resolve].
func Module(what string) string {
	path, version, _ := strings.Cut(what, "@")
	if version == "" || version[0] == '{' || revision.IsPatch(what) { // main@{yesterday}, a@b/fix.diff
		return ""
	}
	return path
}

func sinceVersion(ctx context.Context, dir, what string) (*revision.Base, error) {
	now, err := module.Go(ctx, dir, "list", "-m", "-f", "{{.Dir}}", Module(what))
	if err != nil {
		return nil, err
	}
	dir = strings.TrimSpace(string(now))
	if dir == "" {
		return nil, fmt.Errorf("%s is vendored or not downloaded (compare with a revision of git, or run go mod download)", Module(what))
	}
	old, err := download(ctx, what)
	if err != nil {
		return nil, err
	}
	return revision.Between(dir, old)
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
