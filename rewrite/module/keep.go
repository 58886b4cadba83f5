package module

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/ijongo/ijongo/internal/base/owned"
)

// keepAdded plans to carry over the files that the user has added to the earlier copy, such as notes, or a binary that
// was built there. It returns an error if the new copy would replace anything that ijongo has not written.
func (c *Copy) keepAdded() (kept map[string]File, err error) {
	added, err := owned.Added(c.out)
	if err != nil {
		return nil, err
	}
	kept = map[string]File{}
	for _, name := range added {
		file := filepath.Join(c.out, filepath.FromSlash(name))
		if _, isPlanned := c.Files[name]; isPlanned {
			return nil, fmt.Errorf("%s is not among the files that ijongo has listed there (name another directory, or remove %s)", file, c.out)
		}
		info, err := os.Lstat(file)
		if err != nil {
			return nil, err
		}
		f := File{from: file, mode: info.Mode().Perm()}
		if info.Mode().Type() == fs.ModeSymlink {
			if f.link, err = os.Readlink(file); err != nil {
				return nil, err
			}
		}
		kept[name] = f
	}
	return kept, nil
}
