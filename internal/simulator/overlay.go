package simulator

import (
	"context"
	"crypto/sha256"
	"embed"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"github.com/ijongo/ijongo/internal/base/fspath"
	"github.com/ijongo/ijongo/internal/base/lease"
	"github.com/ijongo/ijongo/internal/gobuild/goenv"
)

// added are the files that are new in the standard library.
//
//go:embed _std abi/abi.go abi/tests.go kernel/*.go
var added embed.FS

// ErrPlatform is wrapped by the error of [Prepare] for a system without a simulator.
var ErrPlatform = errors.New("a process can be simulated on linux/amd64 and linux/arm64")

// A toolchain is the Go that builds what is in a folder.
type toolchain struct {
	GOROOT, GOVERSION, GOOS, GOARCH, GOMODCACHE string
	GOMOD, GOWORK                               string

	untested bool // the user has set envUntested
}

// Prepare writes the overlay for the Go that the go command uses in dir, if it
// is not there yet, and returns the name of its file: what go build -overlay
// wants. It refuses a Go in which a patch finds no place, or which has gained reads of the real
// clock or of randomness. With a Go that is newer than the tested ones, it also builds a small program,
// and checks that its runs repeat. IJONGO_UNTESTED_GO turns off the last two checks.
//
// The go command refuses overlays for a Go that it has downloaded itself. Then
// env has values for GOROOT, GOTOOLCHAIN and PATH, each NAME=VALUE, under which the
// same Go is elsewhere. A build with the overlay needs them, and the go command of that GOROOT.
func Prepare(ctx context.Context, dir string) (overlay string, env []string, err error) {
	tc, err := toolchainOf(ctx, dir)
	if err != nil {
		return "", nil, err
	}
	cache, err := goenv.From(ctx).CacheDir()
	if err != nil {
		return "", nil, fmt.Errorf("a folder for edited Go sources: %w", err)
	}
	cache = filepath.Join(cache, "ijongo", "goroot")
	if err := os.MkdirAll(cache, 0o777); err != nil {
		return "", nil, err
	}
	if tc.downloaded() {
		if err := tc.link(filepath.Join(cache, tc.name())); err != nil {
			return "", nil, err
		}
		path := filepath.Join(tc.GOROOT, "bin") + string(filepath.ListSeparator) + goenv.From(ctx).Get("PATH")
		env = []string{"GOROOT=" + tc.GOROOT, "GOTOOLCHAIN=local", "PATH=" + path}
	}
	files, err := tc.files()
	if err == nil {
		overlay, err = tc.keep(cache, files)
	}
	if err == nil && tc.isUnknown() {
		err = tc.admitUnknown(ctx, overlay)
	}
	return overlay, env, err
}

// keep is like write, and keeps the overlay from being trimmed while this process runs.
func (tc *toolchain) keep(cache string, files map[string]string) (string, error) {
	overlay, err := tc.write(cache, files)
	if err != nil {
		return "", err
	}
	l, err := lease.Await(filepath.Dir(overlay))
	if errors.Is(err, lease.ErrBusy) { // it has just been trimmed
		return tc.keep(cache, files)
	}
	if err == nil { // an overlay that is read-only, or of another user, works without a lease
		l.Touch()
	}
	return overlay, nil
}

// name returns the version as a file name. That of a development build has spaces.
func (tc *toolchain) name() string {
	name, _, _ := strings.Cut(strings.TrimPrefix(tc.GOVERSION, "devel "), " ")
	return name
}

// downloaded reports whether the Go lies in the module cache.
func (tc *toolchain) downloaded() bool {
	return fspath.Within(tc.GOMODCACHE, tc.GOROOT)
}

// link makes a link to the Go, and uses it.
func (tc *toolchain) link(name string) error {
	if to, err := os.Readlink(name); err != nil || to != tc.GOROOT {
		tmp := fmt.Sprintf("%s.%d", name, os.Getpid())
		if err := os.Symlink(tc.GOROOT, tmp); err != nil {
			return err
		}
		if err := os.Rename(tmp, name); err != nil {
			return errors.Join(err, os.Remove(tmp))
		}
	}
	tc.GOROOT = name
	return nil
}

func toolchainOf(ctx context.Context, dir string) (*toolchain, error) {
	tc, err := goenv.DecodeOne[*toolchain](goenv.From(ctx).Go(ctx, dir, "env", "-json", "GOROOT", "GOVERSION", "GOOS", "GOARCH", "GOMODCACHE", "GOMOD", "GOWORK"))
	if err != nil {
		return nil, fmt.Errorf("go env: %w", err)
	}
	if tc.GOOS != "linux" || tc.GOARCH != "amd64" && tc.GOARCH != "arm64" {
		return nil, fmt.Errorf("%w, not on %s/%s", ErrPlatform, tc.GOOS, tc.GOARCH)
	}
	tc.untested = goenv.From(ctx).Get(envUntested) != ""
	return tc, tc.checkRelease()
}

// files returns all that the overlay has, by name below GOROOT/src.
func (tc *toolchain) files() (map[string]string, error) {
	files := map[string]string{}
	var moved []error
	for _, e := range edits {
		text, ok := files[e.file]
		if !ok {
			b, err := os.ReadFile(filepath.Join(tc.GOROOT, "src", e.file))
			if err != nil && !errors.Is(err, fs.ErrNotExist) { // the edit names a file that is gone
				return nil, err
			}
			text = string(b)
		}
		edited, err := e.apply(text)
		if err != nil {
			moved = append(moved, err)
			continue
		}
		files[e.file] = edited
	}
	if moved != nil {
		return nil, fmt.Errorf("%s cannot be simulated, as its sources are not those of Go 1.27 (%s)\n%w", tc.GOVERSION, tc.useInstead(newest), errors.Join(moved...))
	}
	err := fs.WalkDir(added, ".", func(name string, d fs.DirEntry, err error) error {
		if err != nil || d.IsDir() || strings.HasSuffix(name, "_test.go") {
			return err
		}
		place := placeOf(name)
		if _, taken := files[place]; taken {
			return fmt.Errorf("two files for %s: %s is one", place, name)
		}
		b, err := added.ReadFile(name)
		files[place] = strings.Replace(string(b), abiImport, abiInStd, 1)
		return err
	})
	return files, err
}

// Package kernel imports package abi, which has another path in the standard library.
const (
	abiImport = `"github.com/ijongo/ijongo/internal/simulator/abi"`
	abiInStd  = `abi "internal/runtime"`
)

// placeOf returns where one of the added files lies below GOROOT/src. Packages kernel and
// abi become internal/syscall and internal/runtime, directories without sources: go test
// runs vet in them, so they have to exist.
func placeOf(name string) string {
	if file, ok := strings.CutPrefix(name, "abi/"); ok {
		return "internal/runtime/" + file
	}
	if kernel, ok := strings.CutPrefix(name, "kernel/"); ok {
		return "internal/syscall/" + kernel
	}
	return strings.TrimPrefix(name, "_std/")
}

// write puts the files and the overlay into a folder of cache that is named after
// the Go version and what is in them.
func (tc *toolchain) write(cache string, files map[string]string) (string, error) {
	hash := sha256.New()
	list, err := json.Marshal(files) // sorted
	if err != nil {
		return "", err
	}
	fmt.Fprintf(hash, "%s\n%t\n%s", tc.GOROOT, tc.untested, list)
	dir := filepath.Join(cache, fmt.Sprintf("%s-%.8x", tc.name(), hash.Sum(nil)))
	overlay := filepath.Join(dir, "overlay.json")
	if fspath.Exists(overlay) {
		return overlay, nil
	}
	if !tc.untested {
		if err := tc.checkReads(); err != nil {
			return "", err
		}
	}
	tmp, err := os.MkdirTemp(cache, ".new-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(tmp)
	replace := map[string]string{}
	for name, text := range files {
		file := filepath.Join(tmp, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
			return "", err
		}
		if err := os.WriteFile(file, []byte(text), 0o666); err != nil {
			return "", err
		}
		replace[filepath.Join(tc.GOROOT, "src", name)] = filepath.Join(dir, name)
	}
	b, err := json.MarshalIndent(map[string]any{"Replace": replace}, "", "\t")
	if err != nil {
		return "", err
	}
	if err := os.WriteFile(filepath.Join(tmp, "overlay.json"), b, 0o666); err != nil {
		return "", err
	}
	if err := os.Chmod(tmp, 0o777); err != nil {
		return "", err
	}
	// Somebody else may have made the same folder meanwhile.
	if err := os.Rename(tmp, dir); err != nil {
		if _, there := os.Stat(overlay); there != nil {
			return "", err
		}
	}
	return overlay, nil
}
