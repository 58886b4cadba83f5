//go:build linux

package kernel

import "syscall"

// C puts descriptors into an fd_set, or indexes arrays with them, for which those of simulated
// sockets and pipes are too large. So it gets aliases.

// A descriptorResult says where a call returns descriptors.
type descriptorResult uint8

const (
	inResult   descriptorResult = iota + 1
	twoAtFirst                  // argument
	twoAtFourth
)

var descriptorResults = [...]struct {
	call  string
	where descriptorResult
}{
	{"socket", inResult}, {"accept", inResult}, {"accept4", inResult}, {"dup", inResult}, {"fcntl", inResult},
	{"open", inResult}, {"openat", inResult}, {"eventfd2", inResult}, {"epoll_create", inResult},
	{"epoll_create1", inResult}, {"inotify_init", inResult}, {"inotify_init1", inResult},
	{"pipe", twoAtFirst}, {"pipe2", twoAtFirst}, {"socketpair", twoAtFourth},
}

func descriptorsOf(a Args) descriptorResult {
	if a.Trap == syscall.SYS_FCNTL && int32(a.B) != syscall.F_DUPFD && int32(a.B) != syscall.F_DUPFD_CLOEXEC {
		return 0
	}
	for _, r := range &descriptorResults {
		if r.call == table[a.Trap].name {
			return r.where
		}
	}
	return 0
}

// narrowResult replaces the simulated descriptors that a successful call has made by small numbers.
func (k *Kernel) narrowResult(a Args, result int) (int, error) {
	switch descriptorsOf(a) {
	case inResult:
		return k.narrow(result)
	case twoAtFirst:
		return result, k.narrowTwo(a.A)
	case twoAtFourth:
		return result, k.narrowTwo(a.D)
	}
	return result, nil
}

func (k *Kernel) narrowTwo(p uintptr) error {
	two := *(*[2]int32)(pointer(p))
	first, err := k.narrow(int(two[0]))
	if err != nil {
		k.Close(int(two[1]))
		return err
	}
	second, err := k.narrow(int(two[1]))
	if err != nil {
		k.perform(Args{Trap: syscall.SYS_CLOSE, A: uintptr(first)})
		return err
	}
	give(p, [2]int32{int32(first), int32(second)})
	return nil
}

// narrow returns the lowest free number as an alias of fd. It closes fd if there is none.
func (k *Kernel) narrow(fd int) (int, error) {
	if !Simulated(fd) {
		return fd, nil
	}
	k.files.Lock()
	defer k.files.Unlock()
	low, err := open("/dev/null", syscall.O_RDWR|syscall.O_CLOEXEC, 0)
	if err != nil {
		k.Close(fd)
		return 0, err
	}
	k.files.aliases.add(low, fd)
	return low, nil
}
