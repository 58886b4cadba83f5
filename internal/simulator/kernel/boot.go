//go:build linux

package kernel

import (
	"path"
	"slices"
	"strconv"
)

// bootID is the text of /proc/sys/kernel/random/boot_id. It outlasts a process, and changes when
// the machine loses power.
func bootID(k *Kernel) string {
	x := k.bootSeed()
	for _, f := range k.net.Faults { // the power may have failed while the machine had no process
		if f.Kind == PowerCut && f.From>>uint(k.net.Number)&1 != 0 && instant(f.At) < k.since {
			x = draw(&x)
		}
	}
	return uuid(draw(&x), draw(&x))
}

// bootSeed is the seed of the first process of the machine that has asked for its boot ID.
func (k *Kernel) bootSeed() uint64 {
	d := k.files.disk
	if d == nil {
		return k.net.seed
	}
	seed, ok := d.storedBootSeed()
	if !ok {
		seed = k.net.seed
		d.storeBootSeed(seed)
	}
	return seed
}

// endBoot gives the next process of the machine another boot ID.
func (k *Kernel) endBoot() {
	if d := k.files.disk; d != nil {
		if seed, ok := d.storedBootSeed(); ok {
			d.storeBootSeed(draw(&seed))
		}
	}
}

// bootFile has the seed. It is in the machine's directory, where the program does not see it.
func (d *disk) bootFile() string { return path.Dir(d.lost) + "/boot" }

func (d *disk) storedBootSeed() (seed uint64, ok bool) {
	seed, err := strconv.ParseUint(readFile(d.bootFile()), 16, 64)
	return seed, err == nil
}

func (d *disk) storeBootSeed(seed uint64) { panicIf(writeFile(d.bootFile(), hex(seed, 16))) }

// renumber gives the program another number than [PID], before it runs.
func (k *Kernel) renumber(pid int) {
	k.pid, k.procFiles = pid, slices.Clone(procFiles)
	for i := range k.procFiles {
		switch r := &k.procFiles[i]; {
		case r.name == "/proc/self":
			r.text = decimal(pid)
		case path.Base(r.name) == decimal(PID):
			r.name = path.Dir(r.name) + "/" + decimal(pid)
		}
	}
}
