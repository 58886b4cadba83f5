//go:build go1.27

package cluster

import (
	"fmt"
	"os"
	"path"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/player"
)

// Volume gives a machine a further file system of size bytes, mounted at the absolute name dir. It is
// a device of its own, and empty at first and after a [Wipe]. Its free space follows the files on
// it, and a write that does not fit fails with ENOSPC. An fsync reaches only the volume of its file.
// Faults of the disk affect all volumes.
func (c *Cluster) Volume(machine, dir string, size int64) {
	if c.described {
		panic("cluster: Volume during a run (call it in the function for Fuzz)")
	}
	c.volumes = append(c.volumes, volume{machine, dir, size})
}

type volume struct {
	machine, dir string
	size         int64
}

const (
	minVolumeSize = 4096 // one block
	maxVolumes    = 255  // of a machine
)

func (c *Cluster) checkVolumes() error {
	dirs := map[string]map[string]bool{}
	for _, name := range c.Machines() {
		dirs[name] = map[string]bool{}
	}
	for _, v := range c.volumes {
		if problem := v.problem(dirs[v.machine]); problem != "" {
			return fmt.Errorf("volume %q of machine %q: %s", v.dir, v.machine, problem)
		}
		dirs[v.machine][path.Clean(v.dir)] = true
	}
	return nil
}

// problem says what is wrong with a volume, given the earlier ones of its machine, or nothing.
func (v volume) problem(earlier map[string]bool) string {
	dir := path.Clean(v.dir)
	top := strings.SplitN(dir+"/", "/", 3)[1]
	switch {
	case earlier == nil:
		return "the machine is not there (name one that was added)"
	case !path.IsAbs(dir) || strings.ContainsAny(dir, ",\x00"):
		return "not a mount point (write an absolute name without commas, such as /data)"
	case top == "" || top == "proc" || top == "sys":
		return "another file system is there (write a name such as /data)"
	case v.size < minVolumeSize:
		return fmt.Sprintf("%d bytes (write at least %d, such as 64<<20 for 64 MiB)", v.size, minVolumeSize)
	case earlier[dir]:
		return "the mount point is taken (add each volume once)"
	case len(earlier) == maxVolumes:
		return fmt.Sprintf("too many volumes (at most %d)", maxVolumes)
	}
	if _, simulated := player.Machine(); !simulated { // once, and not on each machine
		for ; dir != "/"; dir = path.Dir(dir) {
			if info, err := os.Stat(dir); err == nil && !info.IsDir() {
				return dir + " is a file of the host (name a directory, which need not exist)"
			}
		}
	}
	return ""
}

// diskWords describes the disk of a machine to its kernel.
func (c *Cluster) diskWords(machine string) string {
	var words []string
	if c.Disks != "" {
		words = append(words, string(c.Disks))
	}
	for _, v := range c.volumes {
		if v.machine == machine {
			words = append(words, fmt.Sprintf("volume=%d:%s", v.size, path.Clean(v.dir)))
		}
	}
	return strings.Join(words, ",")
}
