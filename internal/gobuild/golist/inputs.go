package golist

import (
	"crypto/sha256"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"golang.org/x/mod/modfile"

	"github.com/ijongo/ijongo/internal/base/results"
	"github.com/ijongo/ijongo/internal/gobuild/modfiles"
)

// inputs are what a listing and a build of its packages depend on.
type inputs struct {
	facts  []string
	files  map[string]bool // whose contents count
	dirs   map[string]bool // whose entries count; true if those below count too
	newest time.Time       // of the files and directories that have been looked at
}

func (l *Listing) inputs() *inputs {
	in := &inputs{facts: []string{fmt.Sprintf("%q", l.Settings)}, files: map[string]bool{}, dirs: map[string]bool{}}
	cached := map[string]bool{}
	for _, p := range l.Packages {
		switch {
		case p.Standard || p.Dir == "":
		case p.Module != nil && InCache(p.Module):
			cached[p.Module.Dir] = true
		default:
			in.addPackage(p)
		}
	}
	for _, dir := range slices.Sorted(maps.Keys(cached)) {
		_, err := os.Stat(dir) // go clean -modcache removes it
		in.facts = append(in.facts, fmt.Sprint(dir, err))
	}
	in.addModules(l.Settings["GOMOD"], l.Settings["GOWORK"])
	for _, flag := range []string{"modfile", "overlay", "pgo"} {
		if name := l.Settings.Flag(flag); name != "" {
			in.files[modfiles.Resolve(l.Dir, name)] = true
		}
	}
	return in
}

func (in *inputs) addPackage(p *Package) {
	for _, name := range append(p.Files(), "default.pgo", "go.mod") {
		in.files[filepath.Join(p.Dir, name)] = true
	}
	in.dirs[p.Dir] = in.dirs[p.Dir] || len(p.EmbedFiles)+len(p.TestEmbedFiles)+len(p.XTestEmbedFiles) > 0
	if p.Module != nil && p.Module.GoMod != "" {
		in.files[p.Module.GoMod] = true
	}
	if p.Name == "main" { // a Program has the GODEBUG defaults of its own workspace
		if w, _ := modfiles.FindWorkspace(nil, filepath.Dir(modfiles.Above(p.Dir, "go.mod"))); w != nil {
			in.files[w.Name] = true
		}
	}
}

// addModules adds the files that decide which versions are built. A module in a directory takes part in
// that even if none of its packages is imported.
func (in *inputs) addModules(gomod, gowork string) {
	mains := []string{filepath.Dir(gomod)}
	if text, err := os.ReadFile(gowork); err == nil { // the name is "" or "off" without a workspace
		dir := filepath.Dir(gowork)
		in.files[gowork], in.files[gowork+".sum"], in.files[filepath.Join(dir, "vendor", "modules.txt")] = true, true, true
		if f, err := modfile.ParseWork(gowork, text, nil); err == nil { // the go command reports an error
			for _, u := range f.Use {
				mains = append(mains, modfiles.Resolve(dir, u.Path))
			}
			in.addReplaced(dir, f.Replace)
		}
	}
	for _, dir := range mains {
		for _, name := range []string{"go.mod", "go.sum", "vendor/modules.txt"} {
			in.files[filepath.Join(dir, name)] = true
		}
		if f, err := modfiles.Parse(filepath.Join(dir, "go.mod")); err == nil { // its absence counts above
			in.addReplaced(dir, f.Replace)
		}
	}
}

func (in *inputs) addReplaced(dir string, lines []*modfile.Replace) {
	for _, r := range lines {
		if r.New.Version == "" {
			in.files[filepath.Join(modfiles.Resolve(dir, r.New.Path), "go.mod")] = true
		}
	}
}

func (in *inputs) sum() string {
	h := sha256.New()
	fmt.Fprintln(h, in.facts)
	for _, name := range slices.Sorted(maps.Keys(in.files)) {
		in.note(AddFile(h, name))
	}
	return fmt.Sprintf("%x", h.Sum(nil))
}

// sourceExtensions are those of the files that the go command looks at.
var sourceExtensions = strings.Fields(".go .c .cc .cpp .cxx .m .h .hh .hpp .hxx .f .F .for .f90 .s .S .sx .swig .swigcxx .syso")

// IsSource reports whether a file has the extension of source code, in Go or in another language.
func IsSource(name string) bool { return slices.Contains(sourceExtensions, filepath.Ext(name)) }

func (in *inputs) names() string {
	h := sha256.New()
	for _, dir := range slices.Sorted(maps.Keys(in.dirs)) {
		embeds := in.dirs[dir]
		// The separator makes the walk follow a symbolic link. Errors are part of the sum.
		root := dir + string(filepath.Separator)
		_ = filepath.WalkDir(root, func(name string, d fs.DirEntry, err error) error {
			switch {
			case err != nil:
				fmt.Fprintln(h, err)
			case d.IsDir() && name != root && (!embeds || d.Name() == results.Home || d.Name() == ".git"):
				return fs.SkipDir
			case d.IsDir():
				if info, err := d.Info(); err == nil {
					in.note(info.ModTime())
				}
			case embeds || IsSource(name):
				fmt.Fprintln(h, name)
			}
			return nil
		})
	}
	return fmt.Sprintf("%x", h.Sum(nil))
}

func (in *inputs) note(changed time.Time) {
	if changed.After(in.newest) {
		in.newest = changed
	}
}

// olderThan reports whether no input has changed since a time, as far as sum and names have seen. A
// listing that began before a change may lack it.
func (in *inputs) olderThan(t time.Time) bool {
	resolution := 10 * time.Millisecond // of the clock by which Linux stamps files
	if in.newest.Nanosecond() == 0 {
		resolution = 2 * time.Second // some file systems have no fractions
	}
	return in.newest.Add(resolution).Before(t)
}

// AddFile writes what identifies a file, or that it is missing, and returns when it has changed. Its time
// alone will not do, as some tools preserve or fix that.
func AddFile(h io.Writer, path string) (changed time.Time) {
	info, err := os.Stat(path)
	if err != nil {
		fmt.Fprintf(h, "%s: missing\n", path)
		return changed
	}
	fmt.Fprintf(h, "%s %d %d\n", path, info.Size(), info.ModTime().UnixNano())
	if info.Mode().IsRegular() {
		sum, err := Checksum(path)
		fmt.Fprintln(h, sum, err) // the build reports the error
	}
	return info.ModTime()
}

// Checksum returns the size and the CRC of a file. SHA-256 would take longer than all else in a command
// that builds nothing.
func Checksum(path string) (string, error) {
	f, err := os.Open(path)
	if err != nil {
		return "", err
	}
	defer f.Close()
	sum := crc32.NewIEEE()
	buffer := buffers.Get().(*[32 << 10]byte)
	defer buffers.Put(buffer)
	size, err := io.CopyBuffer(sum, struct{ io.Reader }{f}, buffer[:]) // a File would allocate a buffer of its own
	return fmt.Sprint(size, sum.Sum32()), err
}

var buffers = sync.Pool{New: func() any { return new([32 << 10]byte) }}
