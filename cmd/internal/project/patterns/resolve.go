package patterns

import (
	"context"
	"fmt"
	"go/build"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/rewrite/module"
	"github.com/ijongo/ijongo/runtime/tool/spell"
)

// below ends a pattern that matches a directory and all below it.
const below = "/..."

// reserved are the patterns that keep their meaning beside a directory of that name.
var reserved = []string{"all", "std", "tool", "work"}

// Resolve returns arguments as patterns of the go command. It is an error if one looks like a
// directory and is none: the go command would look for it in the standard library.
func Resolve(ctx context.Context, args ...string) ([]string, error) {
	list := slices.Clone(args)
	for i, arg := range args {
		dir := strings.TrimSuffix(arg, below)
		first, _, _ := strings.Cut(arg, "/")
		switch info, err := os.Stat(dir); {
		case slices.Contains(reserved, arg):
		case err == nil && info.IsDir():
			if !isPath(arg) {
				list[i] = "./" + arg
			}
		case strings.Contains(dir, "...") || strings.HasSuffix(arg, ".go"):
		case !isPath(arg) && (strings.Contains(first, ".") && err != nil || isImportPath(ctx, arg)):
		case err == nil:
			return nil, fmt.Errorf("%s is a file (write the directory of a package, such as . or ./...)", quote.Line(dir))
		default:
			return nil, fmt.Errorf("there is no directory %s (%swrite . or ./...)", quote.Line(dir), spell.Hint(dir, siblings(dir)))
		}
	}
	return list, nil
}

// isPath reports whether the go command takes a pattern for a path in the file system.
func isPath(pattern string) bool { return build.IsLocalImport(pattern) || filepath.IsAbs(pattern) }

// isImportPath reports whether the go command knows a package by a pattern. If that command fails,
// the answer is yes, so that the next one reports why.
func isImportPath(ctx context.Context, pattern string) bool {
	out, err := module.Go(ctx, ".", "list", "-e", "-find", "-f", "{{.Dir}}", "--", pattern)
	return err != nil || strings.TrimSpace(string(out)) != ""
}

// siblings returns the directories beside one that is missing, written as it is.
func siblings(dir string) (names []string) {
	parent, _ := filepath.Split(dir)
	entries, _ := os.ReadDir(filepath.Dir(dir)) // it may be missing too
	for _, e := range entries {
		if e.IsDir() && !isSkipped(e.Name()) {
			names = append(names, parent+e.Name())
		}
	}
	return names
}
