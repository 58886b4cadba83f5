// Package packed keeps a harness's copy of the runtime in one file, so that a commit does not gain hundreds.
//
// The [Archive] lies beside the harness's go.mod, and is committed. It unpacks to [Dir], which go.mod
// names. Its first file is a .gitignore that keeps Dir out of git, and whose comment has the version of
// the format and a hash of the other files. So plain tar unpacks it as well as [Unpack] does.
package packed

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/base/wholefile"
)

// The names of the copy in the root of a module.
const (
	Dir     = "_ijongo"
	Archive = Dir + ".tar.gz"
)

const (
	stampFile   = Dir + "/.gitignore"
	stampPrefix = "# Do not edit this directory. It is unpacked from " + Archive + ", format 1, "
	maxSize     = 256 << 20 // of an unpacked archive
)

// Write writes the archive of the module in root. The files have slash-separated names, relative to [Dir].
// Equal files give equal archives.
func Write(root string, files map[string][]byte) (err error) {
	names, hash := slices.Sorted(maps.Keys(files)), sha256.New()
	for _, name := range names {
		fmt.Fprintf(hash, "%q %d %s", name, len(files[name]), files[name])
	}
	var archive bytes.Buffer
	z := gzip.NewWriter(&archive)
	w := tar.NewWriter(z)
	add := func(name string, data []byte) error {
		if err := w.WriteHeader(&tar.Header{Name: name, Mode: 0o644, Size: int64(len(data))}); err != nil {
			return err
		}
		_, err := w.Write(data)
		return err
	}
	err = add(stampFile, fmt.Appendf(nil, "%s%x\n*\n", stampPrefix, hash.Sum(nil)))
	for _, name := range names {
		err = errors.Join(err, add(Dir+"/"+name, files[name]))
	}
	if err := errors.Join(err, w.Close(), z.Close()); err != nil {
		return err
	}
	return wholefile.Write(filepath.Join(root, Archive), archive.Bytes(), 0o644)
}

// In reports whether the module in root has an archive.
func In(root string) bool {
	_, err := os.Stat(filepath.Join(root, Archive))
	return err == nil
}

// Unpack brings [Dir] in root up to date, if there is an archive. A directory that does not come from
// an archive is the user's, and stays.
func Unpack(root string) error {
	if !In(root) {
		return nil
	}
	if err := unpack(root); err != nil {
		return fmt.Errorf("cannot unpack %s: %w (its directory must be writable; if the file is damaged, restore it from git)", filepath.Join(root, Archive), err)
	}
	return nil
}

func unpack(root string) (err error) {
	f, err := os.Open(filepath.Join(root, Archive))
	if err != nil {
		return err
	}
	defer f.Close()
	_ = posix.Flock(f, posix.Exclusive) // where that is not supported, one of two commands may fail to rename
	z, err := gzip.NewReader(f)
	if err != nil {
		return err
	}
	content := io.LimitReader(z, maxSize)
	r := tar.NewReader(content)
	name, data, err := next(r)
	if err != nil {
		return err
	}
	if name != stampFile || !bytes.HasPrefix(data, []byte(stampPrefix)) {
		return errors.New("unknown format, perhaps of a newer ijongo")
	}
	if !outdated(root, data) {
		return nil
	}
	temp, err := os.MkdirTemp(root, "."+Dir) // an interrupted command must not leave half a runtime
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(temp)) }()
	for ; err == nil; name, data, err = next(r) {
		file := filepath.Join(temp, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(file), 0o777), os.WriteFile(file, data, 0o666)); err != nil {
			return err
		}
	}
	if err != io.EOF {
		return err
	}
	if _, err := io.Copy(io.Discard, content); err != nil { // the checksum comes last
		return err
	}
	if err := os.Rename(filepath.Join(root, Dir), filepath.Join(temp, "old")); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return os.Rename(filepath.Join(temp, Dir), filepath.Join(root, Dir))
}

// outdated reports whether [Dir] in root is missing, or comes from an archive with another stamp.
func outdated(root string, stamp []byte) bool {
	if _, err := os.Lstat(filepath.Join(root, Dir)); err != nil {
		return true
	}
	old, err := os.ReadFile(filepath.Join(root, stampFile))
	return err == nil && bytes.HasPrefix(old, []byte(stampPrefix)) && !bytes.Equal(old, stamp)
}

// next returns the next file of an archive.
func next(r *tar.Reader) (name string, data []byte, err error) {
	h, err := r.Next()
	if err != nil {
		return "", nil, err
	}
	if rest, ok := strings.CutPrefix(h.Name, Dir+"/"); !ok || !filepath.IsLocal(rest) || h.Typeflag != tar.TypeReg {
		return "", nil, fmt.Errorf("%q is not a plain file in %s", h.Name, Dir)
	}
	data, err = io.ReadAll(r)
	return h.Name, data, err
}
