package cluster

import (
	"os"
	"strings"
	"testing"
)

func TestBadProvisions(t *testing.T) {
	for want, provide := range map[string]func(c *Cluster){
		`file "x" for machine "b", which is not there`:       func(c *Cluster) { c.WriteFile("b", "x", "") },
		`file "x" for machine "harness", which is not there`: func(c *Cluster) { c.WriteFile("harness", "x", "") },
		`file "conf/" for machine "a" is a directory`:        func(c *Cluster) { c.WriteFile("a", "conf/", "") },
		`file "" for machine "a" is a directory`:             func(c *Cluster) { c.WriteFile("a", "", "") },
		`the files for "conf" on machine "a": `:              func(c *Cluster) { c.CopyFS("a", "conf", os.DirFS("missing")) },
	} {
		_, err := newCluster(func(c *Cluster) {
			provide(c)
			c.Machine("a", func() {})
		})
		if err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

// TestProvisionStaysOnDisk installs files through .. and through the machine's symbolic links.
func TestProvisionStaysOnDisk(t *testing.T) {
	host := t.TempDir()
	root := host + "/files"
	for _, err := range []error{os.Mkdir(root, 0o700), os.Symlink(host, root+"/dir"), os.Symlink(host+"/x", root+"/file")} {
		if err != nil {
			t.Fatal(err)
		}
	}
	for name, fails := range map[string]bool{"/../x": false, "/file": false, "/dir/x": true} {
		if err := (provision{name: name}).install(root); (err != nil) != fails {
			t.Errorf("%s: error %v", name, err)
		}
		if _, err := os.Stat(host + "/x"); err == nil {
			t.Fatalf("%s is written outside the disk", name)
		}
	}
}
