//go:build go1.27

package executor

import (
	"os"
	"strings"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/testhost"
)

func TestTidyKeepsToItsNamespace(t *testing.T) {
	link, err := os.Readlink("/proc/self/ns/pid")
	if err != nil {
		testhost.Lacks(t, err)
	}
	const noProcess = "99999999" // above the greatest pid_max
	own := dirPrefix() + noProcess
	foreign := strings.Replace(own, strings.Trim(link, "pid:[]"), "0000000001", 1)
	for _, dir := range []string{own, foreign} {
		if err := os.MkdirAll(dir, 0o700); err != nil {
			t.Fatal(err)
		}
		defer os.Remove(dir)
	}
	removeStale()
	if _, err := os.Stat(own); err == nil {
		t.Errorf("%s is left, although its process is gone", own)
	}
	if _, err := os.Stat(foreign); err != nil {
		t.Errorf("the run of another namespace has lost its directory: %v", err)
	}
}
