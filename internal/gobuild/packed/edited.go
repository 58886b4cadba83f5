package packed

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// IsCopy reports whether ijongo has written the runtime in dir, for a harness or for an instrumented copy.
func IsCopy(dir string) bool { return slices.Contains(strings.Split(filepath.ToSlash(dir), "/"), Dir) }

// Edited returns those of some files of the runtime in dir that are not as its archive has them. It returns none if
// dir is not unpacked from an archive.
func Edited(dir string, names []string) ([]string, error) {
	root := filepath.Dir(dir)
	if filepath.Base(dir) != Dir || !In(root) || isUsers(root) {
		return nil, nil
	}
	f, err := os.Open(filepath.Join(root, Archive))
	if err != nil {
		return nil, err
	}
	defer f.Close()
	z, err := gzip.NewReader(f)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", f.Name(), err)
	}
	edited := slices.Clone(names)
	for r := tar.NewReader(io.LimitReader(z, maxSize)); ; {
		archived, want, err := next(r)
		if err == io.EOF {
			return edited, nil
		}
		if err != nil {
			return nil, fmt.Errorf("%s: %w", f.Name(), err)
		}
		edited = slices.DeleteFunc(edited, func(name string) bool {
			if archived != Dir+"/"+filepath.ToSlash(name) {
				return false
			}
			got, err := os.ReadFile(filepath.Join(dir, name))
			return err == nil && bytes.Equal(got, want)
		})
	}
}
