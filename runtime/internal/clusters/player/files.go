//go:build go1.27

package player

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"syscall"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// writeFiles writes the files that a machine has not got yet. The machine is down.
func (ms *machines) writeFiles(m int) {
	for l := &ms.lives[m]; l.provided < len(ms.Files); l.provided++ {
		if p := ms.Files[l.provided]; p.Machine == ms.names[m] {
			ms.install(p)
		}
	}
}

func (ms *machines) install(p spec.File) {
	if err := install(p, control.OwnDir().Files(p.Machine)); err != nil {
		giveUp("cannot write %s on %s: %v", p.Name, p.Machine, err)
	}
	syncDisk(p.Machine)
}

// install writes below root, the real directory that the machine sees as /.
func install(p spec.File, root string) error {
	name := path.Clean(p.Name)
	if !path.IsAbs(name) {
		dir, err := syscall.Getwd() // os.Getwd may keep symbolic links
		if err != nil {
			return err
		}
		name = path.Join(dir, name)
	}
	if err := os.MkdirAll(root, 0o700); err != nil {
		return err
	}
	if p.Tree == nil {
		return putFile(root, name, []byte(p.Text), 0o600)
	}
	return fs.WalkDir(p.Tree, ".", func(entry string, _ fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := fs.Stat(p.Tree, entry)
		if err != nil {
			return err
		}
		if info.IsDir() {
			return putDir(root, path.Join(name, entry))
		}
		data, err := fs.ReadFile(p.Tree, entry)
		if err != nil {
			return err
		}
		return putFile(root, path.Join(name, entry), data, 0o600|info.Mode()&0o100)
	})
}

// putDir makes a directory and its parents. Neither it nor putFile follows a symbolic link
// that the machine has made, which would lead to the host's files.
func putDir(root, name string) error {
	if name == "/" {
		return nil
	}
	if err := putDir(root, path.Dir(name)); err != nil {
		return err
	}
	info, err := os.Lstat(root + name)
	if errors.Is(err, fs.ErrNotExist) {
		return os.Mkdir(root+name, 0o755)
	}
	if err == nil && !info.IsDir() {
		return fmt.Errorf("%s is not a directory", name)
	}
	return err
}

func putFile(root, name string, data []byte, mode fs.FileMode) error {
	if err := putDir(root, path.Dir(name)); err != nil {
		return err
	}
	if err := os.Remove(root + name); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return os.WriteFile(root+name, data, mode)
}
