package suite

import (
	"context"
	"fmt"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/flake/preempt"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/rewrite/change"
)

// preemptible writes an overlay that has what c.Overlay has, and the Go files
// of the main module with places where a goroutine can lose its turn.
func (c *Config) preemptible(ctx context.Context) (string, error) {
	var overlay struct{ Replace map[string]string }
	if err := wholefile.ReadJSON(c.Overlay, &overlay, "run ijongo clean"); err != nil {
		return "", err
	}
	dir, err := c.Scratch.Folder("sources")
	if err != nil {
		return "", err
	}
	for i, source := range c.sources {
		text, err := os.ReadFile(source)
		if err != nil {
			return "", err
		}
		changed, err := c.changes(ctx, source, text)
		if err != nil {
			return "", err
		}
		if text, err = preempt.File(source, text, changed); err != nil {
			continue // the go command says it better
		}
		copied := filepath.Join(dir, fmt.Sprintf("%d.go", i))
		if err := os.WriteFile(copied, text, 0o600); err != nil {
			return "", err
		}
		overlay.Replace[source] = copied
	}
	merged := filepath.Join(dir, "overlay.json")
	return merged, wholefile.WriteJSON(merged, overlay)
}

// changes are the functions of a file that have changed, by name.
func (c *Config) changes(ctx context.Context, source string, text []byte) (map[string]bool, error) {
	if c.base == nil || c.base.Changed[source] == "" {
		return nil, nil
	}
	old, err := c.base.Read(ctx, source)
	if err != nil {
		return nil, err
	}
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, source, text, parser.SkipObjectResolution)
	if err != nil {
		return nil, nil // the go command says it better
	}
	list, err := change.Find(fset, file, text, old)
	names := map[string]bool{}
	for _, c := range list {
		names[c.Func] = true
	}
	return names, err
}
