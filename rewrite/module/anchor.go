package module

import (
	"context"
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// Anchor returns a directory within a module, and patterns that mean there
// what the given ones mean in the absolute directory dir. Both are unchanged
// unless dir is in a workspace but in none of its modules. Then the module is
// that of the first package, and the patterns are import paths.
func Anchor(ctx context.Context, dir string, patterns []string) (string, []string, error) {
	work := goenv.From(ctx).Get("GOWORK")
	if modfiles.Above(dir, "go.mod") != "" || work == "off" || work == "" && modfiles.Above(dir, "go.work") == "" {
		return dir, patterns, nil
	}
	const format = "{{.ImportPath}} {{with .Module}}{{if .Main}}{{.Dir}}{{end}}{{end}}"
	out, err := Go(ctx, dir, append([]string{"list", "-find", "-f", format, "--"}, patterns...)...)
	if err != nil {
		return "", nil, err
	}
	var root string
	var paths []string
	for line := range strings.Lines(string(out)) {
		path, moduleDir, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
		if paths = append(paths, path); root == "" {
			root = moduleDir
		}
	}
	if root == "" {
		return "", nil, fmt.Errorf("no package of the workspace matches %s (name one, or run this in a module)", strings.Join(patterns, " "))
	}
	return root, paths, nil
}
