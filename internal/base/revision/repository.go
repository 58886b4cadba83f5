package revision

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/internal/base/fspath"
)

// Top returns the top directory of the work tree around an absolute directory, which need not
// exist. It does not run git.
func Top(dir string) (top string, ok bool) {
	top = fspath.Nearest(dir, ".git")
	return top, top != ""
}

// Storage returns the absolute directory that holds the history of the work tree around dir. That
// of a submodule or of a linked work tree is outside the tree.
func Storage(ctx context.Context, dir string) (string, error) {
	out, err := git(ctx, dir, "rev-parse", "--path-format=absolute", "--git-common-dir")
	return filepath.FromSlash(strings.TrimSuffix(out, "\n")), err
}

// Ignored returns those of the files that git add would leave out. They are relative to dir, and
// need not exist.
func Ignored(ctx context.Context, dir string, files []string) ([]string, error) {
	cmd := exec.CommandContext(ctx, "git", "check-ignore", "-z", "--stdin")
	var stderr bytes.Buffer
	cmd.Dir, cmd.Stdin, cmd.Stderr = dir, strings.NewReader(strings.Join(files, "\x00")), &stderr
	out, err := cmd.Output()
	if exit, ok := errors.AsType[*exec.ExitError](err); err != nil && (!ok || exit.ExitCode() != 1) { // 1 says that there is none
		return nil, fmt.Errorf("git check-ignore: %w: %s", err, bytes.TrimSpace(stderr.Bytes()))
	}
	return strings.FieldsFunc(string(out), func(r rune) bool { return r == 0 }), nil
}
