package owned

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/internal/base/wholefile"
)

// List is the file in which [Seal] lists the others.
const List = ".ijongo-files"

const listFormat = 1

// A list is the content of [List].
type list struct {
	Format int
	Files  map[string]string // by slash-separated path: the SHA-256 of a file, or the target of a link
}

// Seal records that ijongo has written all that is in dir.
func Seal(dir string) error {
	files, err := filesIn(dir)
	if err != nil {
		return err
	}
	return wholefile.WriteJSON(filepath.Join(dir, List), list{listFormat, files})
}

// Added returns the files and links in dir that ijongo has not written, as sorted slash-separated paths. It returns an
// error if one that ijongo has written has changed, unless the go command maintains it. Dir need not exist.
func Added(dir string) (added []string, err error) {
	if _, err := os.Stat(dir); errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	var written list
	err = wholefile.ReadJSON(filepath.Join(dir, List), &written, "remove the directory, or name another")
	if err == nil && written.Format != listFormat {
		err = fmt.Errorf("%s: format %d, this ijongo reads %d (remove the directory, or name another)", filepath.Join(dir, List), written.Format, listFormat)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	files, err := filesIn(dir)
	if err != nil {
		return nil, err
	}
	for _, name := range slices.Sorted(maps.Keys(files)) {
		switch was, isListed := written.Files[name]; {
		case name == List || name == "go.work.sum" || name == "go.sum" && isListed:
		case !isListed:
			added = append(added, name)
		case files[name] != was:
			return nil, fmt.Errorf("%s has changed since ijongo wrote it (remove it, or name another directory)", filepath.Join(dir, name))
		}
	}
	return added, nil
}

func filesIn(dir string) (map[string]string, error) {
	files, tree := map[string]string{}, os.DirFS(dir)
	return files, fs.WalkDir(tree, ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return fmt.Errorf("%s: %w", dir, err)
		case d.Type().IsRegular():
			files[name], err = sumOf(tree, name)
		case d.Type() == fs.ModeSymlink:
			files[name], err = fs.ReadLink(tree, name)
		}
		return err
	})
}

func sumOf(tree fs.FS, name string) (string, error) {
	f, err := tree.Open(name)
	if err != nil {
		return "", err
	}
	defer f.Close() // it is only read
	h := sha256.New()
	_, err = io.Copy(h, f)
	return fmt.Sprintf("%x", h.Sum(nil)), err
}
