package suite

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/ijongo/ijongo/cmd/internal/flake/preempt"
	"github.com/ijongo/ijongo/internal/base/wholefile"
)

// preemptible writes an overlay that has what c.Overlay has, and the Go files
// of the main module with places where a goroutine can lose its turn.
func (c *Config) preemptible() (string, error) {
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
		if text, err = preempt.File(source, text, c.changes(source)); err != nil {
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
func (c *Config) changes(source string) map[string]bool {
	if !c.changed.Has(source) {
		return nil
	}
	file := c.changed.Own(source)
	if file == nil {
		return nil // the go command says it better
	}
	names := map[string]bool{}
	for _, c := range file.Changes {
		names[c.Func] = true
	}
	return names
}
