//go:build go1.27

package player

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/posix"
)

// This file tells the restart of a process from the reboot of its machine. The kernel of a machine lives only as
// long as one process, so the harness remembers the rest.

// inMemory has the directories that Linux keeps in a tmpfs, also by the names of their usual links.
var inMemory = []string{"/run", "/var/run", "/var/lock", "/dev/shm"}

// The processes of a machine are numbered so far apart that their children fit in between.
const (
	firstPID   = 1000
	pidSpacing = 100
	mostPIDs   = (abi.ThreadIDs - firstPID) / pidSpacing
)

// prepareRestart is called before every start of a machine but the first.
func (ms *machines) prepareRestart(m int) {
	l := &ms.lives[m]
	for _, f := range ms.plan.faults {
		l.lostPower = l.lostPower || f.Kind == abi.PowerCut && f.From.Has(m) && l.began <= f.At && f.At <= Now()
	}
	if l.lostPower {
		l.lostPower, l.booted = false, Now()
		ms.clearMemory(m)
	}
	words := fmt.Sprintf("pid=%d,booted=%d", firstPID+len(l.starts)%mostPIDs*pidSpacing, l.booted)
	l.program.Env = slices.Clone(l.program.Env)
	for i, variable := range l.program.Env {
		if strings.HasPrefix(variable, abi.EnvDisk+"=") {
			l.program.Env[i] += "," + words
		}
	}
}

// clearMemory removes the files that a machine had in memory. Those of the harness come back, as the
// configuration of a service does.
func (ms *machines) clearMemory(m int) {
	root := control.OwnDir().Files(ms.names[m])
	for _, dir := range inMemory {
		must(emptyDir(root, dir, ms.Machines[m-1].Volumes))
	}
	for _, p := range ms.Files[:ms.lives[m].provided] {
		if p.Machine == ms.names[m] && isBelowOneOf(path.Clean(p.Name), inMemory) {
			ms.install(p)
		}
	}
}

// emptyDir removes what is in a directory below root, but for some volumes. It follows no symbolic link.
func emptyDir(root, dir string, volumes []string) error {
	if slices.Contains(volumes, dir) || !isRealDir(root, dir) {
		return nil
	}
	entries, err := os.ReadDir(root + dir)
	for i := 0; i < len(entries) && err == nil; i++ {
		name := dir + "/" + entries[i].Name()
		if slices.ContainsFunc(volumes, func(volume string) bool { return strings.HasPrefix(volume+"/", name+"/") }) {
			err = emptyDir(root, name, volumes)
		} else {
			err = posix.RemoveAll(root + name)
		}
	}
	return err
}

func isRealDir(root, dir string) bool {
	info, err := os.Lstat(root + dir)
	return err == nil && info.IsDir() && (dir == "/" || isRealDir(root, path.Dir(dir)))
}

// isBelowOneOf reports whether a clean name is one of some directories, or in one.
func isBelowOneOf(name string, dirs []string) bool {
	return slices.ContainsFunc(dirs, func(dir string) bool { return strings.HasPrefix(name+"/", dir+"/") })
}

// syncDisk makes durable what the earlier processes of a machine have written. A power cut would otherwise undo
// their writes to a file that the harness has replaced.
func syncDisk(machine string) {
	if err := os.WriteFile(control.OwnDir().Disk(machine)+"/lost"+abi.Synced, nil, 0o600); !errors.Is(err, fs.ErrNotExist) {
		must(err)
	}
}
