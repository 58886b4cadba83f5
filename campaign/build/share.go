package build

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/internal/base/goenv"
	"github.com/ijongo/ijongo/internal/base/posix"
	"github.com/ijongo/ijongo/internal/base/wholefile"
)

// The go command caches no executables, and that of a large server takes ten seconds to link. So the user's
// cache has a list of the directories in which a package was built last. A build takes all its files from
// one with the same key. Otherwise it gives the go command the latest executables, which that leaves as
// they are if they have the right build ID. Without the list, each directory builds for itself.

// mostPeers bounds the list of a package.
const mostPeers = 32

func (p *Package) peersFile(ctx context.Context) string {
	cache, err := goenv.From(ctx).CacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(cache, "ijongo", "builds", fmt.Sprintf("%.12x.txt", sha256.Sum256([]byte(p.Dir))))
}

// peers returns the directories that have a complete build of the package, the latest first. It leaves out
// those of other users, who may have made a temporary directory with the same name.
func (p *Package) peers(ctx context.Context) []string {
	text, _ := os.ReadFile(p.peersFile(ctx)) // there may be none
	return slices.DeleteFunc(strings.Split(string(text), "\x00"), func(dir string) bool {
		info, err := os.Lstat(filepath.Join(dir, keyFile))
		return dir == "" || err != nil || !posix.Owns(info)
	})
}

// notePeer makes dir the first of the peers.
func (p *Package) notePeer(ctx context.Context, dir string) {
	others := slices.DeleteFunc(p.peers(ctx), func(other string) bool { return other == dir })
	if file := p.peersFile(ctx); file != "" {
		list := append([]string{dir}, others[:min(len(others), mostPeers-1)]...)
		_ = wholefile.Cache(file, []byte(strings.Join(list, "\x00"))) // see above
	}
}

// adopt fills dir with the files of a peer that has the key, and reports whether it has found one.
func adopt(peers []string, key, dir string) bool {
	for _, peer := range peers {
		if b, has := lastBuild(peer); b == nil || has != key || peer == dir {
			continue
		}
		err := errors.Join(mirror(peer, dir, copyDir), mirror(peer, dir, binary), mirror(peer, dir, programsDir), mirror(peer, dir, driftFile))
		if _, still := lastBuild(peer); err == nil && still == key { // or a build has begun there meanwhile
			return true
		}
	}
	return false
}

// mirror replaces a file or tree in one directory by that of another. It makes hard links where it can: a
// build replaces files, and never writes into one.
func mirror(from, to, name string) error {
	if err := os.RemoveAll(filepath.Join(to, name)); err != nil {
		return err
	}
	if _, err := os.Lstat(filepath.Join(from, name)); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	return filepath.WalkDir(filepath.Join(from, name), func(path string, d fs.DirEntry, err error) error {
		switch twin := filepath.Join(to, path[len(from):]); {
		case err != nil:
			return err
		case d.IsDir():
			return os.Mkdir(twin, 0o777)
		case d.Type() == fs.ModeSymlink:
			target, err := os.Readlink(path)
			return errors.Join(err, os.Symlink(target, twin))
		default:
			return linkOrCopy(path, twin)
		}
	})
}

func linkOrCopy(from, to string) error {
	if os.Link(from, to) == nil {
		return nil
	}
	info, err := os.Stat(from) // it is on another file system
	if err != nil {
		return err
	}
	return wholefile.Copy(to, from, info.Mode().Perm())
}

// lastLinked returns the latest file with a name in some directories, or "".
func lastLinked(dirs []string, name string) (last string) {
	var newest fs.FileInfo
	for _, dir := range dirs {
		file := filepath.Join(dir, name)
		if info, err := os.Lstat(file); err == nil && info.Mode().IsRegular() && (newest == nil || info.ModTime().After(newest.ModTime())) {
			last, newest = file, info
		}
	}
	return last
}

// relink replaces a file by the output of a go command, which begins as the earlier one, unless that
// is "". A process that runs the old file keeps it.
func relink(path, earlier string, link func(output string) error) error {
	output := path + ".new"
	if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o755), os.RemoveAll(output)); err != nil {
		return err
	}
	if earlier != "" {
		_ = linkOrCopy(earlier, output) // or else the go command links anyway; it never writes into the old file
	}
	err := link(output)
	if err == nil {
		err = os.Rename(output, path)
	}
	return errors.Join(err, os.RemoveAll(output)) // renaming does nothing to two names of one file
}
