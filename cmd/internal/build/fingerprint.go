package build

import (
	"crypto/sha256"
	"debug/elf"
	"encoding/hex"
	"fmt"
	"go/parser"
	"go/token"
	"hash"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/ijongo/ijongo/cmd/internal/project/buildid"
	"github.com/ijongo/ijongo/internal/base/gocode"
	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/gobuild/golist"
	"github.com/ijongo/ijongo/rewrite"
	"github.com/ijongo/ijongo/rewrite/dictionary"
	"github.com/ijongo/ijongo/rewrite/module"
)

// fingerprint returns a text that changes when anything changes that goes into the binary.
func fingerprint(l *golist.Listing, o Options) (string, error) {
	program, err := self()
	if err != nil {
		return "", err
	}
	h := sha256.New()
	fmt.Fprintf(h, "%s %s %q %q\n", program, l.Sum, l.Dir, l.Patterns)
	fmt.Fprintf(h, "%q %q %q %q %q %q %v %v\n", o.Annotations, o.Instrument, o.Skip, o.Changed, o.Aims, o.Target, o.Mutants, o.Lenient)
	for _, s := range o.Places {
		fmt.Fprintln(h, s)
	}
	for _, path := range o.Annotations {
		addSidecar(h, path)
	}
	if o.Dictionary != "" {
		addDictionary(h, o.Dictionary)
	}
	if revision.IsPatch(o.Changed) {
		golist.AddFile(h, o.Changed)
	}
	return hex.EncodeToString(h.Sum(nil)), nil
}

// addedImports returns what only the files that sidecars add to packages import, beside the runtime.
func addedImports(l *golist.Listing, sidecars []string) (paths []string) {
	for _, sidecar := range sidecars {
		for _, name := range buildid.OfSidecar(sidecar)[1:] {
			file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ImportsOnly)
			if err != nil {
				continue // the rewriter reports it
			}
			for _, spec := range file.Imports {
				path := gocode.ImportPath(spec)
				isListed := slices.ContainsFunc(l.Packages, func(p *golist.Package) bool { return p.ImportPath == path })
				if !isListed && path != "C" && path != module.Runtime {
					paths = append(paths, path)
				}
			}
		}
	}
	return paths
}

// addSidecar adds a sidecar and the files that it adds to packages.
func addSidecar(h hash.Hash, sidecar string) {
	for _, path := range buildid.OfSidecar(sidecar) {
		golist.AddFile(h, path)
	}
}

// addDictionary adds a dictionary with its level, and the files in it if it is
// a directory. The rewriter reports errors in it.
func addDictionary(h hash.Hash, name string) {
	path, level := dictionary.SplitLevel(name)
	fmt.Fprintln(h, level)
	golist.AddFile(h, path)
	entries, _ := os.ReadDir(path)
	for _, e := range entries {
		golist.AddFile(h, filepath.Join(path, e.Name()))
	}
}

// cacheIn returns the cache of the rewriter in a slot.
func cacheIn(slot string) (rewrite.Cache, error) {
	program, err := self()
	return rewrite.Cache{Dir: filepath.Join(slot, partsDir), Version: program}, err
}

// self identifies this program, whose rewriter makes the copy. Its modification time will not do, as
// go run links it again.
var self = sync.OnceValues(func() (string, error) {
	path, err := os.Executable()
	if err != nil {
		return "", err
	}
	if id, _ := Identify(path); id != "" { // reading the whole file takes longer
		return id, nil
	}
	return golist.Checksum(path)
})

// Identify returns the hash of a program's contents, which is the last part of its Go build ID, and whether it
// loads shared libraries. The hash is "" if the program has none.
func Identify(file string) (hash string, dynamic bool) {
	r, err := os.Open(file)
	if err != nil {
		return "", false // starting it reports the error
	}
	defer r.Close()
	f, err := elf.NewFile(r)
	if err != nil {
		return "", false
	}
	if note := f.Section(".note.go.buildid"); note != nil {
		text, _ := note.Data() // without it there is no slash
		if _, last, ok := strings.CutLast(string(text), "/"); ok {
			hash = strings.TrimRight(last, "\x00")
		}
	}
	return hash, f.Section(".interp") != nil
}
