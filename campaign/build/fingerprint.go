package build

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"hash"
	"hash/crc32"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/ijongo/ijongo/internal/base/revision"
	"github.com/ijongo/ijongo/internal/project/source"
	"github.com/ijongo/ijongo/rewrite/dictionary"
	"github.com/ijongo/ijongo/rewrite/module"
)

// fingerprint returns a text that changes when anything changes that goes into the binary.
func fingerprint(ctx context.Context, p *Package, o Options) (string, error) {
	h := sha256.New()
	fmt.Fprintf(h, "%q %q %q %q %q %q %v\n", o.Annotations, o.Instrument, o.Skip, o.Changed, o.Aims, o.Target, o.Mutants)
	for _, s := range o.Places {
		fmt.Fprintln(h, s)
	}
	env, err := module.Go(ctx, p.Dir, "env", "GOVERSION", "GOFLAGS", "GOOS", "GOARCH", "CGO_ENABLED", "GOEXPERIMENT", "GOWORK")
	if err != nil {
		return "", err
	}
	h.Write(env)
	program, err := self()
	if err != nil {
		return "", err
	}
	fmt.Fprintln(h, program)
	for _, path := range slices.Concat(o.Annotations, o.More) {
		addSidecar(h, path)
	}
	if o.Dictionary != "" {
		addDictionary(h, o.Dictionary)
	}
	if revision.IsPatch(o.Changed) {
		addFile(h, o.Changed)
	}
	list, err := source.List(ctx, p.Dir, nil, append([]string{"."}, p.RequiredPrograms()...))
	if err != nil {
		return "", err
	}
	for _, l := range list {
		addPackage(h, l)
	}
	return hex.EncodeToString(h.Sum(nil)), nil
}

func addPackage(h hash.Hash, l *source.Package) {
	if l.Module != nil && l.Module.GoMod != "" {
		addFile(h, l.Module.GoMod)
		addFile(h, filepath.Join(filepath.Dir(l.Module.GoMod), "go.sum"))
	}
	for _, name := range l.Files() {
		addFile(h, filepath.Join(l.Dir, name))
	}
}

// addSidecar adds a sidecar and the files that it adds to packages.
func addSidecar(h hash.Hash, sidecar string) {
	for _, path := range source.OfSidecar(sidecar) {
		addFile(h, path)
	}
}

// addDictionary adds a dictionary with its level, and the files in it if it is
// a directory. The rewriter reports errors in it.
func addDictionary(h hash.Hash, name string) {
	path, level := dictionary.SplitLevel(name)
	fmt.Fprintln(h, level)
	addFile(h, path)
	entries, _ := os.ReadDir(path)
	for _, e := range entries {
		addFile(h, filepath.Join(path, e.Name()))
	}
}

// addFile adds a file, or that it is missing. Its time will not do, as some tools preserve or fix that;
// but the module cache never changes, and is not read.
func addFile(h hash.Hash, path string) {
	info, err := os.Stat(path)
	if err != nil {
		fmt.Fprintf(h, "%s: missing\n", path)
		return
	}
	fmt.Fprintf(h, "%s %d %d\n", path, info.Size(), info.ModTime().UnixNano())
	if cached := info.Mode()&0o200 == 0 && strings.Contains(path, "@v"); !cached && info.Mode().IsRegular() {
		sum, err := checksum(path)
		fmt.Fprintln(h, sum, err) // the build reports the error
	}
}

// self identifies this program, whose rewriter makes the copy. Its modification time will not do, as
// go run links it again, and SHA-256 of so large a file takes longer than all else in a fingerprint.
var self = sync.OnceValues(func() (string, error) {
	path, err := os.Executable()
	if err != nil {
		return "", err
	}
	return checksum(path)
})

func checksum(path string) (string, error) {
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer f.Close()
	sum := crc32.NewIEEE()
	size, err := io.Copy(sum, f)
	return fmt.Sprint(size, sum.Sum32()), err
}
