package rewrite

import (
	"fmt"
	"io"
	"maps"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/rogpeppe/go-internal/diff"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/cover"
	"github.com/ijongo/ijongo/rewrite/module"
)

// Diff writes a unified diff from the original to the copy, of every Go file
// that was edited or added. The sources of the runtime are left out.
func (p *Plan) Diff(w io.Writer) error {
	t, err := p.passes.emitter.Complete(p.Manifest)
	if err != nil {
		return err
	}
	originals := p.originals()
	for _, name := range slices.Sorted(maps.Keys(t.Files)) {
		if t.Files[name].Data == nil || path.Ext(name) != ".go" || ofRuntime(name) {
			continue
		}
		from, old := "/dev/null", []byte(nil)
		if original, ok := originals[name]; ok {
			if old, err = os.ReadFile(original); err != nil {
				return err
			}
			from = "a/" + name
		}
		if _, err := w.Write(diff.Diff(from, old, "b/"+name, t.Files[name].Data)); err != nil {
			return err
		}
	}
	return nil
}

// Actions writes a line for each file that Write would edit or add, and one
// for what comes from the runtime and for what is copied as it is.
func (p *Plan) Actions(w io.Writer) error {
	t, err := p.passes.emitter.Complete(p.Manifest)
	if err != nil {
		return err
	}
	originals := p.originals()
	counters := map[string]int{}
	for _, c := range p.Counters {
		file, _, _ := cover.SplitPos(c.Pos)
		counters[file]++
	}
	var b strings.Builder
	runtime, copied := 0, 0
	for _, name := range slices.Sorted(maps.Keys(t.Files)) {
		original, ok := originals[name]
		switch base := path.Base(name); {
		case t.Files[name].Data == nil:
			copied++
		case ofRuntime(name):
			runtime++
		case ok:
			shown := p.passes.Show(original)
			fmt.Fprintf(&b, "edit %s: %s\n", shown, plural.Of(counters[shown], "counter"))
		case base == "go.mod" || base == "modules.txt":
			fmt.Fprintf(&b, "edit %s\n", name)
		default:
			fmt.Fprintf(&b, "add %s\n", name)
		}
	}
	fmt.Fprintf(&b, "add %d files of %s\ncopy %s\n", runtime, module.Runtime, plural.Of(copied, "file"))
	_, err = io.WriteString(w, b.String())
	return err
}

// ofRuntime reports whether a file of the copy is part of the runtime.
func ofRuntime(name string) bool { return strings.Contains(name, "/"+module.Runtime+"/") }

// originals are the Go files of the planned packages, by name in the copy,
// which the tree has decided on.
func (p *Plan) originals() map[string]string {
	names := map[string]string{}
	for _, q := range slices.Concat(p.passes.Pkgs, p.passes.Seeded, p.passes.TestPkgs) {
		for _, f := range q.Edited() {
			names[q.InCopy(path.Base(f.Name))] = f.Name
		}
	}
	return names
}
