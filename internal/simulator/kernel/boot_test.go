//go:build linux

package kernel

import (
	"net/netip"
	"testing"
	"testing/synctest"
	"time"
)

func TestBootID(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir, start, seed := t.TempDir(), time.Now(), uint64(0)
		var faults []Fault
		boot := func() (*Kernel, string) {
			time.Sleep(time.Second)
			seed++
			n := NewNetwork(seed)
			n.Start, n.Number, n.Faults = start, 1, faults
			k := n.Machine("a", netip.MustParseAddr("10.0.0.1"))
			check(t, "root", k.Root(dir), nil)
			return k, contents(k, "/proc/sys/kernel/random/boot_id")
		}
		_, first := boot()
		check(t, "length", len(first), 37)
		k, id := boot()
		check(t, "after a kill", id, first)

		k.PowerCut(0)
		_, second := boot()
		check(t, "another after a power cut", second != first, true)

		faults = append(faults, Fault{Kind: PowerCut, From: 1 << 2, At: time.Since(start)})
		_, id = boot()
		check(t, "after that of another machine", id, second)

		faults = append(faults, Fault{Kind: PowerCut, From: 1 << 1, At: time.Since(start)})
		_, third := boot()
		check(t, "another after one without a process", third != second && third != first, true)
		_, id = boot()
		check(t, "after one more kill", id, third)
	})
}
