package emit

import (
	"bytes"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/gobuild/packed"
	"github.com/ijongo/ijongo/rewrite/typecheck"
)

// refuseChangedRuntime returns an error if a replace line or a workspace names a runtime with changes. The copy gets
// the command's own runtime, with which alone the command can talk, so the changes would have no effect.
func (em *Emitter) refuseChangedRuntime(listed []*packages.Package) error {
	var changed []string // relative to dir
	dir := ""
	for p := range packages.Postorder(listed) {
		if !typecheck.InRuntime(p) || !p.Module.Main && p.Module.Replace == nil || p.Module.Dir == "" {
			continue
		}
		dir = p.Module.Dir
		for _, file := range p.GoFiles {
			name, err := filepath.Rel(dir, file)
			if err == nil && filepath.IsLocal(name) && !gocode.IsTestFile(name) && differs(em.Config.Target, dir, name) {
				changed = append(changed, name)
			}
		}
	}
	if len(changed) == 0 {
		return nil
	}
	advice := "build the command from the same checkout, or remove the line of go.mod or go.work that names " + quote.ShortPath(dir)
	if packed.IsCopy(dir) { // an earlier release may have written it, so only the user's edits count
		var err error
		if changed, err = packed.Edited(dir, changed); len(changed) == 0 || err != nil {
			return err
		}
		advice = "undo the edit; to change the runtime, build the command from a checkout with the change"
	}
	return fmt.Errorf("%s: this change to the runtime would have no effect, because ijongo builds with its own (%s)",
		quote.ShortPath(filepath.Join(dir, changed[0])), advice)
}

// differs reports whether a file below dir is not the one of that name in own.
func differs(own fs.FS, dir, name string) bool {
	want, errOwn := fs.ReadFile(own, filepath.ToSlash(name))
	got, err := os.ReadFile(filepath.Join(dir, name))
	return errOwn != nil || err != nil || !bytes.Equal(got, want)
}
