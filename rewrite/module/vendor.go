package module

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/runtime/tool/ordered"
)

// vendor puts the files of the added modules into the vendor directory and writes
// modules.txt as go mod vendor would for the go.mod of the copy.
func (c *Copy) vendor(gomod *modfile.File, files ...[]Source) error {
	src, err := os.ReadFile(filepath.Join(c.Main.Dir, "vendor", "modules.txt"))
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // a module that requires nothing needs none
		return err
	}
	text := keptModules(string(src), c.moved)
	end := ""
	for i, m := range c.added {
		required := ""
		for _, r := range gomod.Require {
			if r.Mod.Path == m.Path {
				required = r.Mod.Version
			}
		}
		text += fmt.Sprintf("# %s %s => ./%s\n## explicit; go %s\n", m.Path, required, m.at, c.runtimeGo())
		for _, p := range c.vendorPackages(m.Path, files[i]) {
			text += path.Join(m.Path, p) + "\n"
		}
		end += fmt.Sprintf("# %s => ./%s\n", m.Path, m.at)
	}
	c.Put("vendor/modules.txt", []byte(text+end))
	return nil
}

// vendorPackages adds the files of a module to the vendor directory and lists its
// packages.
func (c *Copy) vendorPackages(module string, files []Source) []string {
	var packages []string
	for _, f := range files {
		if f.Name == "go.mod" {
			continue
		}
		c.Put(path.Join("vendor", module, f.Name), f.Data)
		packages = ordered.Add(packages, path.Dir(f.Name))
	}
	return packages
}

// keptModules is modules.txt without what it says of the runtime, and with
// replacements and language versions as go.mod has them in the copy.
func keptModules(text string, moved map[string]string) string {
	var b strings.Builder
	drop := false
	for _, line := range strings.SplitAfter(text, "\n") {
		if head, ok := strings.CutPrefix(line, "# "); ok {
			name, _, _ := strings.Cut(strings.TrimSpace(head), " ")
			drop = name == Runtime
			if left, target, ok := strings.Cut(strings.TrimSuffix(line, "\n"), " => "); ok {
				if now, ok := moved[target]; ok {
					line = left + " => " + now + "\n"
				}
			}
		}
		if marks, v, ok := strings.Cut(line, " go "); ok && strings.HasPrefix(marks, "##") && tooOld(strings.TrimSpace(v)) {
			line = marks + " go " + leastGo + "\n"
		}
		if !drop {
			b.WriteString(line)
		}
	}
	return b.String()
}
