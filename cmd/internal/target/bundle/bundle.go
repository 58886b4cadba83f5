package bundle

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"sync"

	"golang.org/x/mod/module"

	"github.com/ijongo/ijongo/cmd/internal/build"
	"github.com/ijongo/ijongo/cmd/internal/campaign/folder"
	"github.com/ijongo/ijongo/internal/base/fingerprint"
	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/wholefile"
	"github.com/ijongo/ijongo/rewrite/manifest"
)

// Format is the version of the layout and of the index.
const Format = 1

// Names in a bundle.
const (
	Command  = "ijongo"
	Index    = "ijongo-bundle.json"
	Baseline = "flaky-baseline.txt"

	binaryName   = "target.test"
	manifestName = "manifest.json"
)

// A Bundle is the index of a bundle.
type Bundle struct {
	Format   int
	Packages []*Package
	Tests    *Tests          `json:",omitempty"` // nil if it holds fuzz functions
	Files    map[string]File // by slash-separated path; all regular files but the index

	Dir string `json:"-"` // absolute
}

// A File is what a complete copy has to preserve.
type File struct {
	Size       int64
	Executable bool `json:",omitempty"`
}

// A Package is one built package.
type Package struct {
	ImportPath string
	Local      string // its directory as seen from where the bundle was made, such as ./raft
	Fuzz       *Fuzz  `json:",omitempty"`
	Clusters   bool   `json:",omitempty"` // in a bundle of tests: its fuzz functions do not run with seeds

	Dir string `json:"-"` // the working directory of its binary
	bin string
}

// Fuzz describes a package with fuzz functions.
type Fuzz struct {
	Targets   []string
	Simulated bool        `json:",omitempty"`
	Variables []string    `json:",omitempty"` // that its harness reads
	Sum       string      `json:",omitempty"` // of its sources, which names the build in a store
	Built     folder.Info // the settings of the build; paths are those of the machine that made it

	Fingerprint *fingerprint.Program `json:",omitempty"` // of a cluster's source
}

// Tests says how the tests of a bundle were built.
type Tests struct {
	Flags   []string `json:",omitempty"` // of the go command
	With    []string `json:",omitempty"`
	Changed string   `json:",omitempty"`
	Sum     string   `json:",omitempty"` // of their sources, which names the build in a store
	GOROOT  string   // as stack traces have it

	// Lines has the source lines that the baseline quotes, by position: x_test.go:12.
	Lines map[string][]string `json:",omitempty"`
}

// Own opens the bundle that this program is part of. It returns nil if there is none.
var Own = sync.OnceValues(openOwn)

func openOwn() (*Bundle, error) {
	program, err := os.Executable()
	if err == nil {
		program, err = filepath.EvalSymlinks(program)
	}
	if err != nil {
		return nil, nil // a command that cannot find itself has nothing beside it
	}
	b, err := Open(filepath.Dir(program))
	return b, wholefile.IgnoreMissing(err)
}

// Open reads the bundle in dir, and checks that it is complete. If dir has no index, the
// error matches [fs.ErrNotExist].
func Open(dir string) (*Bundle, error) {
	b, err := readIndex(dir)
	if err != nil {
		return nil, err
	}
	const again = "copy the bundle again, with tar or cp -a"
	for _, name := range slices.Sorted(maps.Keys(b.Files)) {
		want, file := b.Files[name], filepath.Join(b.Dir, filepath.FromSlash(name))
		switch info, err := os.Stat(file); {
		case err != nil:
			return nil, fmt.Errorf("%v (%s)", err, again) // not wrapped: the bundle does exist
		case want.Executable && !fileOf(info).Executable:
			return nil, fmt.Errorf("%s: no longer executable (%s)", file, again)
		case info.Size() != want.Size:
			return nil, fmt.Errorf("%s: %s instead of %d (%s)", file, plural.Of(info.Size(), "byte"), want.Size, again)
		}
	}
	return b, nil
}

func readIndex(dir string) (*Bundle, error) {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return nil, err
	}
	file := filepath.Join(dir, Index)
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	b := &Bundle{Dir: dir}
	err = json.Unmarshal(text, b)
	if b.Format != Format && (err == nil || b.Format != 0) { // another format may have other types
		return nil, fmt.Errorf("%s: format %d, this ijongo reads %d (run the command that came with the bundle)", file, b.Format, Format)
	}
	for i := 0; err == nil && i < len(b.Packages); i++ {
		err = b.place(i)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w (make the bundle again)", file, err)
	}
	return b, nil
}

// place checks package i, and sets its directories.
func (b *Bundle) place(i int) error {
	p := b.Packages[i]
	if p == nil || (p.Fuzz == nil) == (b.Tests == nil) {
		return fmt.Errorf("package %d must have either fuzz functions or tests", i)
	}
	p.Dir, p.bin = b.filesOf(p.ImportPath), filepath.Join(b.Dir, "bin", strconv.Itoa(i))
	return module.CheckImportPath(p.ImportPath)
}

func (b *Bundle) filesOf(importPath string) string {
	return filepath.Join(b.Dir, filepath.FromSlash(path.Join("files", importPath)))
}

func fileOf(info fs.FileInfo) File {
	return File{Size: info.Size(), Executable: info.Mode()&0o111 != 0}
}

// Path returns the binary of the package.
func (p *Package) Path() string { return filepath.Join(p.bin, binaryName) }

// Source describes a package with fuzz functions as [build.Find] would.
func (p *Package) Source() *build.Package {
	return &build.Package{ImportPath: p.ImportPath, Dir: p.Dir, Targets: p.Fuzz.Targets, Simulated: p.Fuzz.Simulated}
}

// Binary returns the target of a package with fuzz functions.
func (p *Package) Binary() (*build.Binary, error) {
	m := new(manifest.Manifest)
	if err := wholefile.ReadJSON(filepath.Join(p.bin, manifestName), m, "make the bundle again"); err != nil {
		return nil, err
	}
	return &build.Binary{Path: p.Path(), Manifest: m}, nil
}
