package cluster

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"strings"
	"syscall"
)

// A provision is a file, or a tree of files, that the harness puts on a machine's disk.
type provision struct {
	machine, name string
	text          string
	tree          fs.FS // or nil
}

// WriteFile puts a file on the disk of a machine, such as its configuration or a key. The
// name is absolute, or relative to the working directory; missing directories are made. The
// file has mode 0600 and is durable. It is there before the first start, and again after a
// [Wipe]. In between, the machine may change or remove it.
//
// A client, check or operation may call WriteFile during a run. The file is then written
// before the machine's next start.
func (c *Cluster) WriteFile(machine, name, text string) {
	c.provide(provision{machine: machine, name: name, text: text})
}

// CopyFS is like [Cluster.WriteFile] for all files and directories of fsys, which it puts
// below dir. Executable files stay so.
func (c *Cluster) CopyFS(machine, dir string, fsys fs.FS) {
	if fsys == nil {
		panic("cluster: CopyFS of nil (pass an embed.FS, or os.DirFS of a directory)")
	}
	c.provide(provision{machine: machine, name: dir, tree: fsys})
}

func (c *Cluster) provide(p provision) {
	if c.running != nil {
		misused(c.checkProvision(p))
	}
	c.provisions = append(c.provisions, p)
}

func (c *Cluster) checkProvision(p provision) error {
	if c.roster().number(p.machine) < 1 {
		return fmt.Errorf("file %q for machine %q, which is not there (name one that was added)", p.name, p.machine)
	}
	if p.tree == nil {
		if base := path.Base(p.name); base == "." || base == ".." || strings.HasSuffix(p.name, "/") {
			return fmt.Errorf("file %q for machine %q is a directory (name a file in it)", p.name, p.machine)
		}
	} else if _, simulated := who(); !simulated { // once, and not on each machine
		if _, err := fs.ReadDir(p.tree, "."); err != nil {
			return fmt.Errorf("the files for %q on machine %q: %v (name a directory, relative to the package)", p.name, p.machine, err)
		}
	}
	return nil
}

// furnish writes the files that a machine has not got yet. The machine is down.
func (h *harness) furnish(m int) {
	for l := &h.lives[m]; l.provided < len(h.provisions); l.provided++ {
		if p := h.provisions[l.provided]; p.machine == h.names[m] {
			if err := p.install(ownFolder().files(p.machine)); err != nil {
				end(harnessCheck, fmt.Sprintf("cannot write %s on %s: %v", p.name, p.machine, err))
			}
		}
	}
}

// install writes below root, the real directory that the machine sees as /.
func (p provision) install(root string) error {
	name := path.Clean(p.name)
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
	if p.tree == nil {
		return putFile(root, name, []byte(p.text), 0o600)
	}
	return fs.WalkDir(p.tree, ".", func(entry string, _ fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		info, err := fs.Stat(p.tree, entry)
		if err != nil {
			return err
		}
		if info.IsDir() {
			return putDir(root, path.Join(name, entry))
		}
		data, err := fs.ReadFile(p.tree, entry)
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
