package campaign

import (
	"path/filepath"

	"github.com/ijongo/ijongo/internal/revision"
)

// Moved returns the description for another checkout, in which the package is in dir. The
// files that it names keep their places relative to the package. i.Dir must be absolute.
func (i Info) Moved(dir string) Info {
	move := func(file string) string {
		if file == "" || !filepath.IsAbs(file) {
			return file
		}
		return absolute(dir, relative(i.Dir, file))
	}
	moved := i
	moved.Dir, moved.Dictionary, moved.Annotations = dir, move(i.Dictionary), nil
	for _, sidecar := range i.Annotations {
		moved.Annotations = append(moved.Annotations, move(sidecar))
	}
	if revision.IsPatch(i.Changed) {
		moved.Changed = move(i.Changed)
	}
	return moved
}
