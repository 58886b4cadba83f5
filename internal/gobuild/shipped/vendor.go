package shipped

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// patchedModule returns the files of the original module, overlaid with the packages from a server's vendor
// directory. It keeps the packages that are not vendored, because a client in the harness may import them.
func patchedModule(vendored, original *part) (map[string][]byte, error) {
	files := map[string][]byte{}
	err := fs.WalkDir(os.DirFS(original.Dir), ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && name != "." && strings.HasPrefix(d.Name(), "."):
			return fs.SkipDir
		case !d.Type().IsRegular():
			return nil
		}
		return readInto(files, "", original.Dir, name)
	})
	if err != nil {
		return nil, err
	}
	for path, pkg := range vendored.packages {
		dir := "." + strings.TrimPrefix(path, vendored.Path)
		if twin := original.packages[path]; twin != nil {
			for _, name := range twin.Files() {
				delete(files, filepath.Join(dir, name))
			}
		}
		if err := readInto(files, dir, pkg.Dir, pkg.Files()...); err != nil {
			return nil, err
		}
	}
	f, err := modfiles.Parse(original.GoMod) // for a release without a go.mod, the go command has made one up
	if err == nil && vendored.GoVersion != "" {
		err = f.AddGoStmt(vendored.GoVersion)
	}
	if err != nil {
		return nil, err
	}
	files["go.mod"] = modfile.Format(f.Syntax)
	return files, nil
}
