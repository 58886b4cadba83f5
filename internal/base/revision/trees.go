package revision

import (
	"context"
	"fmt"
	"maps"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/fspath"
)

// A comparison collects the differences between a commit and a work tree, with the submodules of both. Its paths are
// relative to top, and have slashes.
type comparison struct {
	top     string
	old     map[string]entry // all files of the base
	changed []string
	former  map[string]string
	hidden  map[string]Submodule
}

// An entry is a file or a submodule in a commit, or in the index.
type entry struct {
	repository   string // the work tree in which git knows the object
	mode, object string
}

const submoduleMode = "160000"

// add compares the repository at a path with one of its commits. If commit is "", all its files are new.
func (c *comparison) add(ctx context.Context, at, commit string) error {
	dir := filepath.Join(c.top, at)
	index, err := entries(ctx, dir, 1, "ls-files", "--stage", "-z")
	if err != nil {
		return err
	}
	untracked, err := git(ctx, dir, "ls-files", "--others", "--exclude-standard", "-z")
	if err != nil {
		return err
	}
	var base map[string]entry
	names := slices.Collect(maps.Keys(index))
	if commit != "" {
		if base, err = entries(ctx, dir, 2, "ls-tree", "-r", "-z", commit); err != nil {
			return err
		}
		// The settings of a submodule can hide it from git diff, so each is compared by itself below.
		status, err := git(ctx, dir, "diff", "--name-status", "--find-renames", "--ignore-submodules=all", "-z", commit, "--")
		if err != nil {
			return err
		}
		var former map[string]string
		names, former = parseStatus(status)
		for is, was := range former {
			c.former[path.Join(at, is)] = path.Join(at, was)
		}
	}
	was, is := submodules(base), submodules(index)
	for name, e := range base {
		if was[name] == "" {
			c.old[path.Join(at, name)] = e
		}
	}
	all := maps.Clone(was)
	maps.Copy(all, is)
	for _, name := range append(names, strings.Split(untracked, "\x00")...) {
		if nested, isRepository := strings.CutSuffix(name, "/"); isRepository {
			all[nested] = ""
		} else if name != "" && all[name] == "" {
			c.changed = append(c.changed, path.Join(at, name))
		}
	}
	for name := range all {
		if err := c.addSubmodule(ctx, path.Join(at, name), was[name], is[name]); err != nil {
			return err
		}
	}
	return nil
}

// addSubmodule compares a submodule, whose commits in the base and in the index are was and is. Either may be "".
func (c *comparison) addSubmodule(ctx context.Context, at, was, is string) error {
	dir := filepath.Join(c.top, at)
	switch isCheckedOut := fspath.Exists(filepath.Join(dir, ".git")); {
	case isCheckedOut && (was == "" || IsCommit(ctx, dir, was)):
		return c.add(ctx, at, was)
	case isCheckedOut:
		c.hidden[at] = Submodule{Why: fmt.Sprintf("the submodule lacks %.12s, its commit in the base, until git fetch gets that", was)}
	case is == "":
		c.hidden[at] = Submodule{Why: "it was a submodule in the base, whose files git no longer has"}
	case is != was:
		c.hidden[at] = Submodule{Why: "the submodule has changed, and needs git submodule update --init --recursive", IsMissing: true}
	}
	return ctx.Err()
}

// read returns the text of a regular file in the base, or nil.
func (c *comparison) read(ctx context.Context, name string) ([]byte, error) {
	e := c.old[name]
	if isRegular := strings.HasPrefix(e.mode, "100"); !isRegular {
		return nil, nil
	}
	text, err := git(ctx, e.repository, "cat-file", "blob", e.object)
	return []byte(text), err
}

// entries runs a command that prints a mode and further fields, a tab, and a name for each file. The field with the index
// objectField is the object.
func entries(ctx context.Context, dir string, objectField int, args ...string) (map[string]entry, error) {
	out, err := git(ctx, dir, args...)
	all := map[string]entry{}
	for line := range strings.SplitSeq(out, "\x00") {
		if head, name, ok := strings.Cut(line, "\t"); ok {
			fields := strings.Fields(head)
			all[name] = entry{dir, fields[0], fields[objectField]}
		}
	}
	return all, err
}

// submodules returns the commits of the submodules among some entries.
func submodules(all map[string]entry) map[string]string {
	commits := map[string]string{}
	for name, e := range all {
		if e.mode == submoduleMode {
			commits[name] = e.object
		}
	}
	return commits
}

// parseStatus parses the output of git diff --name-status -z. A renamed file
// is listed under both names.
func parseStatus(out string) (names []string, oldName map[string]string) {
	oldName = map[string]string{}
	for fields := strings.Split(out, "\x00"); len(fields) > 2; fields = fields[2:] {
		names = append(names, fields[1])
		if strings.HasPrefix(fields[0], "R") {
			names, oldName[fields[2]] = append(names, fields[2]), fields[1]
			fields = fields[1:]
		}
	}
	return names, oldName
}
