//go:build go1.27

package cluster

import (
	"path/filepath"
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/saved"
	"github.com/ijongo/ijongo/runtime/tool/scenario"
	"github.com/ijongo/ijongo/runtime/tool/worker"
)

// refuseSaved fails plain go test if it leaves out a saved failure of the fuzz function, or of one that is gone. A
// program with the simulator runs byte inputs, but no scenarios, because those say how to build it.
func refuseSaved(f *testing.F, simulates bool) {
	if saved.Skips() {
		return
	}
	var left []string
	for _, file := range scenario.Saved(".") {
		if saved.Takes(f.Name(), file.Test) {
			left = append(left, file.Path)
		}
	}
	if left == nil && !simulates {
		left, _ = filepath.Glob(filepath.Join("testdata", "fuzz", f.Name(), "*")) // the pattern is right
	}
	if left != nil {
		worker.Fatal(f, saved.Unjudged(f, left[0]+", which needs the simulator"))
	}
}
