//go:build linux

package kernel

import (
	"path"
	"strings"
	"syscall"
)

// A dcache has what a machine has found in its own directory, so that a name seldom costs real
// calls for its way. Only the machine changes these files while it runs, unless it has a child.
// The zero value keeps nothing.
type dcache struct {
	entries map[string]*dentry // by the name of their place, which has no link in it
	cwd     string             // as the program knows it, or ""
}

// A dentry is a file that exists. Of its mode only the kind stays true.
type dentry struct {
	place
	inode     *inode // of a directory whose entries have changed
	unstamped bool   // the real directory does not have its mtime yet
}

// mostDentries bounds the memory of a dcache.
const mostDentries = 1 << 12

func (c *dcache) on() bool { return c.entries != nil }

func (c *dcache) add(p place) {
	if len(c.entries) == mostDentries {
		c.clear()
	}
	c.entries[p.name] = &dentry{place: p}
}

// directory returns the entry of the directory that has a name, and the last element of that.
// The entry is nil if it is unknown, or if the name does not end in an ordinary element.
func (c *dcache) directory(name string) (dir *dentry, last string) {
	in, last := path.Split(name)
	if dir = c.entries[strings.TrimSuffix(in, "/")]; dir == nil || !dir.is(syscall.S_IFDIR) || last == "" || last == "." || last == ".." {
		return nil, last
	}
	return dir, last
}

// stamp gives real directories their mtime.
func (c *dcache) stamp() {
	for _, d := range c.entries {
		if d.unstamped {
			d.inode.stampAt(d.place)
			d.unstamped = false
		}
	}
}

func (c *dcache) clear() {
	c.stamp()
	clear(c.entries)
	c.cwd = ""
}

// drop is called before the files at some places lose their names.
func (c *dcache) drop(places ...place) {
	for _, p := range places {
		if p.is(syscall.S_IFDIR) {
			c.clear()
		}
		delete(c.entries, p.name)
	}
}

// movesCWD makes a handler one for a call that changes the working directory.
func movesCWD(call handler) handler {
	return func(k *Kernel, a Args) (int, error) {
		n, err := call(k, a)
		k.files.tree.cache.cwd = ""
		return n, err
	}
}
