package typecheck

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"fmt"
	"go/token"
	"go/types"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"

	"golang.org/x/tools/go/gcexportdata"
	"golang.org/x/tools/go/packages"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite/module"
)

// An ExportCache finds the types of packages without the go command, which would load the whole graph to
// name their files. For a package of the standard library or the module cache it has a link to what the go
// command has compiled. For a package of the runtime it has what a checker has written, as compiling that
// would be of no use to the build. A package that is missing is compiled or checked again.
type ExportCache struct {
	dir      string
	Version  string // of the go command
	settings string
	keys     map[*packages.Package]string
}

func NewExportCache(settings golist.Settings, flags []string) *ExportCache {
	dir := filepath.Join(settings["GOCACHE"], "ijongo", "types")
	settings = maps.Clone(settings)
	delete(settings, "GOMOD") // the modules that matter are in the keys
	delete(settings, "GOWORK")
	return &ExportCache{dir, settings["GOVERSION"], fmt.Sprintf("%q %q %s %s", settings, flags, runtime.Version(), toolsVersion()), map[*packages.Package]string{}}
}

// ReadBuildInfo is a variable for tests, whose binaries list no modules.
var ReadBuildInfo = debug.ReadBuildInfo

// toolsVersion returns the version of x/tools. Each version reads only the types that it has written itself, and
// several versions of ijongo may share a cache.
func toolsVersion() string {
	if info, ok := ReadBuildInfo(); ok {
		for _, m := range info.Deps {
			if m.Path == "golang.org/x/tools" {
				return m.Version
			}
		}
	}
	return ""
}

func InRuntime(p *packages.Package) bool { return p.Module != nil && p.Module.Path == module.Runtime }

// File returns the name that the types of a package have in the cache. It changes with all that they depend on.
func (c *ExportCache) File(p *packages.Package) string {
	if c.keys[p] == "" {
		h := sha256.New()
		fmt.Fprintln(h, c.settings, p.ID, p.Dir, p.GoFiles)
		if p.Module != nil && !golist.InCache(p.Module) {
			for _, name := range append(p.GoFiles, p.Module.GoMod) {
				sum, err := golist.Checksum(name)
				fmt.Fprintln(h, sum, err) // checking the package reports the error
			}
		}
		for _, path := range slices.Sorted(maps.Keys(p.Imports)) {
			fmt.Fprintln(h, c.File(p.Imports[path]))
		}
		c.keys[p] = fmt.Sprintf("%.12x", h.Sum(nil))
	}
	return filepath.Join(c.dir, c.keys[p])
}

func (c *ExportCache) has(p *packages.Package) bool {
	return fspath.Exists(c.File(p))
}

// link notes the file that the go command has compiled for a package.
func (c *ExportCache) link(p *packages.Package, compiled string) {
	if name := c.File(p); !c.has(p) && os.MkdirAll(c.dir, 0o777) == nil {
		os.Remove(name)            // a link whose file the go command has trimmed
		os.Symlink(compiled, name) // without it the next build asks the go command again
	}
}

// write stores the types of a package that has been checked.
func (c *ExportCache) write(p *packages.Package, fset *token.FileSet) {
	var b bytes.Buffer
	if gcexportdata.Write(&b, fset, p.Types) == nil {
		_ = wholefile.Cache(c.File(p), b.Bytes()) // without it the next build checks the package again
	}
}

// Read reads the types of a package from a file of the go command, or from what write has stored.
func (c *ExportCache) Read(name string, fset *token.FileSet, imported map[string]*types.Package, path string) (*types.Package, error) {
	p, err := readExport(name, fset, imported, path)
	if err != nil && goenv.IsNewer(c.Version) { // the error itself would ask for a report to the Go project
		err = fmt.Errorf("ijongo was built with %s, and cannot read the package %s of %s (%s)", runtime.Version(), path, c.Version, goenv.Reinstall(c.Version))
	}
	return p, err
}

// readExport reads export data, which before Go 1.28 the go command gives out within an archive.
func readExport(name string, fset *token.FileSet, imported map[string]*types.Package, path string) (*types.Package, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	const archive = "!<arch>\n"
	data := bufio.NewReader(f)
	if start, _ := data.Peek(len(archive)); string(start) != archive { // reading reports an error
		return gcexportdata.Read(data, fset, imported, path)
	}
	//lint:ignore SA1019 Go 1.27 gives out archives, and package packages reads them so too.
	r, err := gcexportdata.NewReader(data)
	if err != nil {
		return nil, err
	}
	return gcexportdata.Read(r, fset, imported, path)
}
