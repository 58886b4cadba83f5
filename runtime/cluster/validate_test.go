//go:build go1.27

package cluster

import (
	"errors"
	"os"
	"strings"
	"testing"
	"time"
)

func TestIncomplete(t *testing.T) {
	for _, test := range []struct {
		machines, want string
	}{
		{"", "no machine (call c.Machine)"},
		{"a b_c", `machine "b_c" (a name has 1 to 31 letters, digits and hyphens)`},
		{"a b a", `machine "a": the name is taken (give each machine its own)`},
		{"harness", `machine "harness": the name is taken (give each machine its own)`},
		{"1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17", "17 machines (at most 16)"},
		{"a-1", ""},
	} {
		c := new(Cluster)
		for name := range strings.FieldsSeq(test.machines) {
			c.Machine(name, nil)
		}
		err := c.complete()
		if err == nil {
			err = errors.New("")
		}
		if err.Error() != test.want {
			t.Errorf("%s: %v, want %s", test.machines, err, test.want)
		}
	}
}

func TestUnknownDisks(t *testing.T) {
	c := &Cluster{Disks: "names=zfs"}
	c.Machine("a", nil)
	want := `disks "names=zfs" (write cluster.Btrfs, Strict or Careless, or nothing)`
	if err := c.complete(); err == nil || err.Error() != want {
		t.Errorf("%v, want %s", err, want)
	}
}

func TestBadProvisions(t *testing.T) {
	for want, provide := range map[string]func(c *Cluster){
		`file "x" for machine "b", which is not there`:       func(c *Cluster) { c.WriteFile("b", "x", "") },
		`file "x" for machine "harness", which is not there`: func(c *Cluster) { c.WriteFile("harness", "x", "") },
		`file "conf/" for machine "a" is a directory`:        func(c *Cluster) { c.WriteFile("a", "conf/", "") },
		`file "" for machine "a" is a directory`:             func(c *Cluster) { c.WriteFile("a", "", "") },
		`the files for "conf" on machine "a": `:              func(c *Cluster) { c.CopyFS("a", "conf", os.DirFS("missing")) },
	} {
		_, err := described(func(c *Cluster) {
			provide(c)
			c.Machine("a", func() {})
		})
		if err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestBadSigns(t *testing.T) {
	for want, declare := range map[string]func(c *Cluster){
		`the text "" of Ready or Forbid`:                           func(c *Cluster) { c.Forbid("") },
		`the text "up\n" of Ready or Forbid`:                       func(c *Cluster) { c.Ready("up\n") },
		`the text "a" for machine "listening", which is not there`: func(c *Cluster) { c.Ready("a", "listening") },
	} {
		_, err := described(func(c *Cluster) {
			declare(c)
			c.Machine("a", func() {})
		})
		if err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

// described returns a cluster whose settings have their first values.
func described(describe func(*Cluster)) (*Cluster, error) { return newCluster(describe, settingsOfRun) }

func TestBadLimits(t *testing.T) {
	for want, limit := range map[string]func(c *Cluster){
		`faults for machine "b", which is not there (write one of harness, a)`: func(c *Cluster) { c.FaultsOn("b", Kill) },
		`LongestOutage is 2h0m0s (write at most 1h0m0s)`:                       func(c *Cluster) { c.LongestOutage = 2 * time.Hour },
	} {
		_, err := described(func(c *Cluster) {
			limit(c)
			c.Machine("a", func() {})
		})
		if err == nil || err.Error() != want {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestBadVolumes(t *testing.T) {
	for _, test := range []struct {
		volume
		want string
	}{
		{volume{"b", "/v", 1 << 20}, `volume "/v" of machine "b": the machine is not there`},
		{volume{"harness", "/v", 1 << 20}, "the machine is not there"},
		{volume{"a", "v", 1 << 20}, "write an absolute name"},
		{volume{"a", "", 1 << 20}, "write an absolute name"},
		{volume{"a", "/v,w", 1 << 20}, "without commas"},
		{volume{"a", "/", 1 << 20}, "another file system is there"},
		{volume{"a", "/proc/v", 1 << 20}, "another file system is there"},
		{volume{"a", "/v", 64}, "64 bytes (write at least 4096"},
		{volume{"a", "/first/", 1 << 20}, "the mount point is taken"},
		{volume{"a", "/dev/null/v", 1 << 20}, "/dev/null is a file of the host"},
	} {
		_, err := described(func(c *Cluster) {
			c.Volume("a", "/first", 1<<20)
			c.Volume(test.machine, test.dir, test.size)
			c.Machine("a", func() {})
		})
		if err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("got %v, want %s", err, test.want)
		}
	}
}

func TestAComplementOfFaultsIsRefused(t *testing.T) {
	for want, choose := range map[string]func(c *Cluster){
		"c.Faults: it is a complement":        func(c *Cluster) { c.Faults = ^Disk },
		"c.Faults: it is a complement, such":  func(c *Cluster) { c.Faults = 0xffff &^ Disk },
		`c.FaultsOn("a"): it is a complement`: func(c *Cluster) { c.FaultsOn("a", ^(Disk | Power)) },
	} {
		_, err := described(func(c *Cluster) {
			c.Machine("a", func() {})
			choose(c)
		})
		if err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}
