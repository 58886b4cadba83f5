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
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/internal/base/wholefile"
)

const (
	stampFile   = Dir + "/.gitignore"
	stampPrefix = "# Do not edit this directory. It is unpacked from " + Archive + ", format "
	maxSize     = 256 << 20 // of an unpacked archive
)

// knownStamp matches the stamps of the formats that can be unpacked.
var knownStamp = regexp.MustCompile("^" + regexp.QuoteMeta(stampPrefix) + "[12],")

// writeArchive writes the archive of the module in root. The files have slash-separated names, relative to root.
// Equal files give equal archives.
func writeArchive(root, version string, files map[string][]byte) (err error) {
	names := slices.Sorted(maps.Keys(files))
	hash := sha256.New()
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
	err = add(stampFile, fmt.Appendf(nil, "%s2, runtime %s, %x\n%s", stampPrefix, version, hash.Sum(nil), ignoreRules))
	for _, name := range names {
		err = errors.Join(err, add(name, files[name]))
	}
	if err := errors.Join(err, w.Close(), z.Close()); err != nil {
		return err
	}
	return wholefile.Write(filepath.Join(root, Archive), archive.Bytes(), 0o644)
}

// In reports whether the module in root has an archive.
func In(root string) bool { return exists(root, Archive) }

// unpacked has the roots that this process has brought up to date.
var unpacked sync.Map

// Unpack brings [Dir] in root up to date, if there is an archive. A directory that does not come from
// an archive is the user's, and stays. After a success, further calls for root do nothing.
func Unpack(root string) error {
	if _, done := unpacked.Load(root); done {
		return nil
	}
	if !In(root) {
		return checkUnpacked(root)
	}
	if err := unpack(root); err != nil {
		return fmt.Errorf("cannot unpack %s: %w (its directory must be writable; if the file is damaged, restore it from git)", filepath.Join(root, Archive), err)
	}
	if err := checkVendor(root); err != nil {
		return err
	}
	unpacked.Store(root, true)
	return nil
}

// checkUnpacked refuses a module without an archive that has only the declarations.
func checkUnpacked(root string) error {
	if Declared(root) && !exists(root, APIDir+"/ijongo/go.mod") {
		return fmt.Errorf("%s is missing (commit it, or run ijongo init -runtime -o %s)", filepath.Join(root, Archive), quote.Shell(quote.ShortPath(root)))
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
	if name != stampFile || !knownStamp.Match(data) {
		return errors.New("unknown format, perhaps of a newer ijongo")
	}
	if readStamp(root) == string(data) || isUsers(root) {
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

// readStamp returns the stamp of [Dir] in root, or "" if there is none to read.
func readStamp(root string) string {
	text, _ := os.ReadFile(filepath.Join(root, stampFile))
	return string(text)
}

// isUsers reports whether root has a [Dir] that is neither unpacked from an archive nor the committed part of one.
func isUsers(root string) bool {
	return exists(root, Dir) && !strings.HasPrefix(readStamp(root), stampPrefix) && !Declared(root)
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
