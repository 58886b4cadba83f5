//go:build go1.27

package player

import (
	"os"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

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
		if err := install(spec.File{Name: name}, root); (err != nil) != fails {
			t.Errorf("%s: error %v", name, err)
		}
		if _, err := os.Stat(host + "/x"); err == nil {
			t.Fatalf("%s is written outside the disk", name)
		}
	}
}
