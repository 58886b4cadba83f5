//go:build go1.27

package crash

import (
	"fmt"
	"math"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"github.com/ijongo/ijongo/runtime/internal/common/posix"
)

// EnvShared names the directory that [SharedMemory] returns.
const EnvShared = "IJONGO_SHM"

const shm = "/dev/shm"

// leastShared is the room below which /dev/shm is not even tried, in bytes.
const leastShared = 16 << 20

var shared struct {
	sync.Mutex
	dir string
}

// SharedMemory returns the directory for the files that ijongo's processes share, such as the disks
// of machines. That is /dev/shm if it has some room and programs can run from it, and else the
// temporary directory, unless that is no better. Only [Error.Spill] changes the answer.
func SharedMemory() string {
	shared.Lock()
	defer shared.Unlock()
	if shared.dir != "" {
		return shared.dir
	}
	if dir := os.Getenv(EnvShared); dir != "" {
		shared.dir = absolute(dir)
	} else if n := room(shm); (n >= leastShared || n > 0 && n >= room(os.TempDir())) && !AvoidsNoexec() {
		shared.dir = shm
	} else {
		shared.dir = absolute(os.TempDir())
	}
	return shared.dir
}

// AvoidsNoexec reports whether [SharedMemory] is the temporary directory because /dev/shm is mounted
// noexec, as it is in Docker. A server may run a program or load a library that it has written.
func AvoidsNoexec() bool {
	return os.Getenv(EnvShared) == "" && Noexec(shm) && !Noexec(os.TempDir()) && room(os.TempDir()) >= leastShared
}

// Noexec reports whether a file is, or was, on a file system that is mounted noexec.
func Noexec(name string) bool {
	space, err := posix.SpaceOf(name)
	if parent := filepath.Dir(name); os.IsNotExist(err) && parent != name {
		return Noexec(parent)
	}
	return err == nil && space.Noexec
}

// notExecuted reports whether the text of an error says that a program on such a file system has not started.
func notExecuted(text string) bool {
	const call, refusal = "fork/exec ", ": permission denied"
	line := firstLine(text[len(before(text, call)):])
	name := strings.TrimPrefix(before(line, refusal), call)
	return strings.Contains(line, refusal) && filepath.IsAbs(name) && Noexec(name)
}

// Spill makes the temporary directory that of [SharedMemory], if e says that /dev/shm is full and
// the former has more room. It reports whether it is worth another try.
func (e *Error) Spill() bool {
	if e.Lack != Space || !strings.Contains(e.Detail, shm) || os.Getenv(EnvShared) != "" {
		return false
	}
	if space, err := posix.SpaceOf(shm); err != nil || room(os.TempDir()) <= space.Size {
		return false
	}
	shared.Lock()
	defer shared.Unlock()
	shared.dir = absolute(os.TempDir())
	return true
}

// absolute returns a name that holds in any working directory, if there is one.
func absolute(dir string) string {
	if abs, err := filepath.Abs(dir); err == nil {
		return abs
	}
	return dir
}

// room returns how many bytes this user can write to a directory.
func room(dir string) uint64 {
	space, err := posix.SpaceOf(dir)
	switch {
	case err != nil || space.NoInodes || !posix.Writable(dir):
		return 0
	case space.Size == 0:
		return math.MaxUint64
	}
	return space.Free
}

// Full returns an [Error] if the file system of dir has less than so many bytes free, or no inode.
func Full(dir string, least uint64) error {
	switch space, err := posix.SpaceOf(dir); {
	case err != nil || space.Size == 0: // it does not say
		return nil
	case space.Free < least:
		return &Error{Lack: Space, Detail: fmt.Sprintf("%s has %d kB left", dir, space.Free>>10)}
	case space.NoInodes:
		return &Error{Lack: Space, Detail: dir + " has no inodes left"}
	}
	return nil
}
