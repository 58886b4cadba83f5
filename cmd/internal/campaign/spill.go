package campaign

import (
	"errors"
	"fmt"

	"github.com/ijongo/ijongo/runtime/tool/crash"
)

// spill reports whether err says that /dev/shm is full, and the next process will have more room.
// The note says so the first time, and is empty afterwards.
func spill(err error) (again bool, note string) {
	e, ok := errors.AsType[*crash.Error](crash.Explain(err))
	if !ok {
		return false, ""
	}
	before := crash.SharedMemory()
	if again = e.Spill(); crash.SharedMemory() != before {
		note = fmt.Sprintf("%s is too small: runs keep their files in %s, which is slower", before, crash.SharedMemory())
	}
	return again, note
}
