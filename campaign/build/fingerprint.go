package build

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"hash"
	"io"
	"os"
	"path/filepath"
	"slices"

	"github.com/ijongo/ijongo/annot"
	"github.com/ijongo/ijongo/internal/revision"
	"github.com/ijongo/ijongo/internal/textfile"
	"github.com/ijongo/ijongo/rewrite/dictionary"
	"github.com/ijongo/ijongo/rewrite/module"
)

// listed is the output of go list for a package that goes into the binary. All its files
// count, of whatever kind.
type listed struct {
	Dir      string
	Standard bool
	Module   *struct{ GoMod string }

	GoFiles, CgoFiles, IgnoredGoFiles, TestGoFiles, XTestGoFiles   []string
	CFiles, CXXFiles, MFiles, HFiles, FFiles, SFiles, SysoFiles    []string
	EmbedFiles, TestEmbedFiles, XTestEmbedFiles, IgnoredOtherFiles []string
}

func (l *listed) files() []string {
	var all []string
	for _, f := range [][]string{
		l.GoFiles, l.CgoFiles, l.IgnoredGoFiles, l.TestGoFiles, l.XTestGoFiles,
		l.CFiles, l.CXXFiles, l.MFiles, l.HFiles, l.FFiles, l.SFiles, l.SysoFiles,
		l.EmbedFiles, l.TestEmbedFiles, l.XTestEmbedFiles, l.IgnoredOtherFiles,
	} {
		all = append(all, f...)
	}
	return all
}

const listFields = "-json=Dir,Standard,Module,GoFiles,CgoFiles,IgnoredGoFiles,TestGoFiles,XTestGoFiles," +
	"CFiles,CXXFiles,MFiles,HFiles,FFiles,SFiles,SysoFiles,EmbedFiles,TestEmbedFiles,XTestEmbedFiles,IgnoredOtherFiles"

// fingerprint returns a text that changes when anything changes that goes into the binary.
// Of a source file it has the name, size and time.
func fingerprint(ctx context.Context, p *Package, o Options) (string, error) {
	h := sha256.New()
	fmt.Fprintf(h, "%q %q %q %q %q %q\n", o.Annotations, o.Instrument, o.Skip, o.Changed, o.Aims, o.Target)
	env, err := module.Go(ctx, p.Dir, "env", "GOVERSION", "GOFLAGS", "GOOS", "GOARCH", "CGO_ENABLED", "GOEXPERIMENT", "GOWORK")
	if err != nil {
		return "", err
	}
	h.Write(env)
	if err := addSelf(h); err != nil {
		return "", err
	}
	for _, path := range slices.Concat(o.Annotations, o.More) {
		addSidecar(h, path)
	}
	if o.Dictionary != "" {
		addDictionary(h, o.Dictionary)
	}
	if revision.IsPatch(o.Changed) {
		addFile(h, o.Changed)
	}
	list, err := module.Go(ctx, p.Dir, append([]string{"list", "-e", "-deps", "-test", listFields, "."}, p.RequiredPrograms()...)...)
	if err != nil {
		return "", err
	}
	for d := json.NewDecoder(bytes.NewReader(list)); ; {
		var l listed
		if err := d.Decode(&l); errors.Is(err, io.EOF) {
			return hex.EncodeToString(h.Sum(nil)), nil
		} else if err != nil {
			return "", fmt.Errorf("go list: %w", err)
		}
		if !l.Standard {
			addPackage(h, l)
		}
	}
}

func addPackage(h hash.Hash, l listed) {
	if l.Module != nil && l.Module.GoMod != "" {
		addFile(h, l.Module.GoMod)
		addFile(h, filepath.Join(filepath.Dir(l.Module.GoMod), "go.sum"))
	}
	for _, name := range l.files() {
		if !filepath.IsAbs(name) { // absolute: generated for the test, in go's cache
			addFile(h, filepath.Join(l.Dir, name))
		}
	}
}

// addSidecar adds a sidecar and the files that it adds to packages. The rewriter reports
// errors in it.
func addSidecar(h hash.Hash, path string) {
	addFile(h, path)
	src, err := textfile.Read(path, textfile.MaxSize)
	if err != nil {
		return
	}
	parsed, _ := annot.ParseSidecar(path, src)
	for _, p := range parsed.Packages {
		for _, a := range p.Adds {
			addFile(h, a.Path())
		}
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

// addFile adds a file, or that it is missing.
func addFile(h hash.Hash, path string) {
	info, err := os.Stat(path)
	if err != nil {
		fmt.Fprintf(h, "%s: missing\n", path)
		return
	}
	fmt.Fprintf(h, "%s %d %d\n", path, info.Size(), info.ModTime().UnixNano())
}

// addSelf adds this program, because its rewriter makes the copy.
func addSelf(h hash.Hash) error {
	path, err := os.Executable()
	if err != nil {
		return err
	}
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	_, err = io.Copy(h, f)
	return err
}
