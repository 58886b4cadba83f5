package etcd

import (
	"os"
	"testing"

	"github.com/ijongo/ijongo/runtime/cluster"
)

// The members get a variable of the host only if the harness reads it. This one turns on etcd's own assertions.
var _ = os.Getenv("ETCD_VERIFY")

// FuzzCrowd is FuzzEtcd with -set load=crowd. Scenarios name it, and the functions below.
func FuzzCrowd(f *testing.F) { fuzz(f, preset{"load": "crowd"}) }

func FuzzBtrfs(f *testing.F) { fuzz(f, preset{"load": "crowd", "disks": "btrfs"}) }

func FuzzUncompacted(f *testing.F) { fuzz(f, preset{"load": "light", "compaction": "off"}) }

func FuzzUnsafe(f *testing.F) { fuzz(f, preset{"load": "light", "fsync": "off"}) }

// A preset has the settings that a fuzz function fixes.
type preset map[string]string

func fuzz(f *testing.F, p preset) { cluster.Fuzz(f, func(c *cluster.Cluster) { describe(c, p) }) }

// get returns the value of a setting, which it declares unless it is fixed.
func (p preset) get(declare func(string, ...string) string, name string, values ...string) string {
	if value, ok := p[name]; ok {
		return value
	}
	return declare(name, values...)
}
