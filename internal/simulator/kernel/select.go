//go:build linux

package kernel

import (
	"syscall"
	"time"
	"unsafe"
)

// selectEvents are what each of the three sets of select asks for, and what counts as an answer.
var selectEvents = [3]struct{ asked, ready int16 }{
	{pollIn, pollIn | pollHup | pollErr},
	{pollOut, pollOut | pollErr},
	{pollPri, pollPri},
}

const pollPri = 2

// selects is the handler of select, or of pselect6: the second field of their timeouts has another unit.
func selects(unit time.Duration) handler {
	return func(k *Kernel, a Args) (int, error) {
		timeout := time.Duration(-1)
		if t := (*[2]int64)(pointer(a.E)); t != nil {
			if t[0] < 0 || t[1] < 0 || unit == time.Nanosecond && t[1] >= 1e9 {
				return 0, syscall.EINVAL
			}
			timeout = time.Duration(min(t[0], 1<<32))*time.Second + time.Duration(t[1])*unit
		}
		began := k.net.now()
		n, err := k.selectFor(int(int32(a.A)), [3]uintptr{a.B, a.C, a.D}, timeout)
		left := max(timeout-time.Duration(k.net.now()-began), 0)
		give(a.E, [2]int64{int64(left / time.Second), int64(left % time.Second / unit)})
		return n, err
	}
}

// selectFor waits for the descriptors below count in three sets, and leaves those that are ready.
func (k *Kernel) selectFor(count int, sets [3]uintptr, timeout time.Duration) (found int, err error) {
	if count < 0 {
		return 0, syscall.EINVAL
	}
	words := func(set int) []uint64 {
		if sets[set] == 0 {
			return nil
		}
		return unsafe.Slice((*uint64)(pointer(sets[set])), (count+63)/64)
	}
	type member struct{ set, fd int }
	var members []member
	var entries []pollEntry
	for set := range sets {
		for fd, w := 0, words(set); w != nil && fd < count; fd++ {
			if w[fd/64]>>(fd%64)&1 != 0 {
				members = append(members, member{set, fd})
				entries = append(entries, pollEntry{fd: int32(fd), events: selectEvents[set].asked})
			}
		}
	}
	if _, err := k.pollAliases(entries, timeout); err != nil {
		return 0, err
	}
	for _, e := range entries {
		if e.revents&pollNval != 0 {
			return 0, syscall.EBADF
		}
	}
	for set := range sets {
		clear(words(set))
	}
	for i, m := range members {
		if entries[i].revents&selectEvents[m.set].ready != 0 {
			words(m.set)[m.fd/64] |= 1 << (m.fd % 64)
			found++
		}
	}
	return found, nil
}
