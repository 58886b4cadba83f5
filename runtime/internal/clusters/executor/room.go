//go:build go1.27

package executor

import (
	"fmt"
	"io/fs"
	"path/filepath"

	"github.com/ijongo/ijongo/runtime/internal/common/posix"
	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// noRoom returns the error for a run that has filled its file system.
func (e *Executor) noRoom() error {
	var size int64
	// The size is a lower bound, so what cannot be read is left out.
	filepath.Walk(string(e.dir), func(_ string, info fs.FileInfo, err error) error {
		if err == nil {
			_, _, allocated := posix.Stat(info)
			size += allocated
		}
		return nil
	})
	return &crash.Error{Lack: crash.Space, Detail: fmt.Sprintf(
		"%s is full: the files of each worker's run need more than %.1f MB (set %s to a directory with more room)",
		e.dir.Parent(), float64(size)/(1<<20), crash.EnvShared)}
}
