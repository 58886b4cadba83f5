//go:build linux

package kernel

import (
	"errors"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/internal/simulator/abi"
)

// Disk gives the machine a folder of its own and says what its disk is like, in the
// words of IJONGO_DISK:
//
//	root=DIR       the folder; the other words need it
//	cut=N          the power fails at the N-th operation of the disk, and the process ends
//	names=btrfs    a name lasts once its file or its folder was synced; else once any file was
//	names=strict   a name lasts once its folder was synced
//	sync=never     a sync does nothing
//	volume=N:DIR   DIR is the mount point of a volume of N bytes
//	pid=N          the number of the process, from [PID] on
//	booted=N       the machine was booted N nanoseconds after the network's Start
func (k *Kernel) Disk(words string) error {
	for _, word := range strings.Split(words, ",") {
		key, value, _ := strings.Cut(word, "=")
		d := k.files.disk
		switch {
		case key == "root" && value != "":
			if err := k.Root(value); err != nil {
				return errors.New("root=" + value + ": " + err.Error())
			}
		case d == nil:
			return errors.New("IJONGO_DISK has to begin with root=DIR")
		case word == "": // a machine of a cluster with the default disk
		case key == "cut":
			n, err := strconv.Atoi(value)
			if err != nil || n < 1 {
				return errors.New("what is " + word + "? (cut=N, the power fails at the N-th operation)")
			}
			d.cutAt = n
		case key == "volume":
			number, dir, _ := strings.Cut(value, ":")
			size, err := strconv.ParseInt(number, 10, 64)
			if err != nil || size < blockSize {
				return errors.New("what is " + word + "? (volume=N:DIR, with N bytes, at least 4096)")
			}
			if err := k.files.mount(dir, size); err != nil {
				return errors.New(word + ": " + err.Error())
			}
		case word == "names=btrfs", word == "names=strict":
			d.names = value
		case word == "sync=never":
			d.idle = true
		case key == "pid":
			n, err := strconv.Atoi(value)
			if err != nil || n < PID || n >= abi.ThreadIDs {
				return errors.New("what is " + word + "? (pid=N, from 1000 to 99999)")
			}
			k.renumber(n)
		case key == "booted":
			n, err := strconv.ParseUint(value, 10, 63)
			if err != nil {
				return errors.New("what is " + word + "? (booted=N, in nanoseconds)")
			}
			k.booted = min(instant(n), k.since)
		default:
			return errors.New("what is " + word + "? (there are root=DIR, cut=N, names=btrfs, names=strict, sync=never, pid=N, booted=N and volume=N:DIR)")
		}
	}
	return nil
}
