// The tests of clocks and children pass on Linux and under a seed alike.
package process

import (
	"runtime"
	"runtime/metrics"
	"syscall"
	"testing"
	"time"
	"unsafe"
)

// The reader comes after the timer has expired, as in any loop that is busy at that moment.
func TestClockOfTimerChannels(t *testing.T) {
	const period = 10 * time.Millisecond
	for _, start := range []func(time.Duration) <-chan time.Time{time.After, time.Tick} {
		before := time.Now()
		c := start(period)
		time.Sleep(2 * period)
		got := <-c
		for _, d := range []time.Duration{got.Sub(before), got.Round(0).Sub(before)} { // monotonic, and wall
			if d < period || d > time.Since(before) {
				t.Errorf("a timer for %v has fired after %v", period, d)
			}
		}
	}
}

func clockGettime(id int) (time.Duration, syscall.Errno) {
	var ts syscall.Timespec
	_, _, errno := syscall.Syscall(syscall.SYS_CLOCK_GETTIME, uintptr(id), uintptr(unsafe.Pointer(&ts)), 0)
	return time.Duration(ts.Nano()), errno
}

func TestClocksOfTheDay(t *testing.T) {
	clocks := map[string]func() int64{
		"Gettimeofday": func() int64 {
			var tv syscall.Timeval
			syscall.Gettimeofday(&tv)
			return tv.Sec
		},
		"gettimeofday": func() int64 {
			var tv syscall.Timeval
			syscall.RawSyscall(syscall.SYS_GETTIMEOFDAY, uintptr(unsafe.Pointer(&tv)), 0, 0)
			return tv.Sec
		},
		"Time": func() int64 {
			now, _ := syscall.Time(nil)
			return int64(now)
		},
	}
	for name, id := range map[string]int{"REALTIME": 0, "REALTIME_COARSE": 5, "TAI": 11} {
		clocks[name] = func() int64 {
			now, _ := clockGettime(id)
			return int64(now / time.Second)
		}
	}
	for name, read := range clocks {
		if off := time.Since(time.Unix(read(), 0)); off.Abs() > time.Minute {
			t.Errorf("%s is %v behind time.Now", name, off)
		}
	}
}

func TestClocksSinceBoot(t *testing.T) {
	const monotonic, raw, coarse, boottime = 1, 4, 6, 7
	const sleep, resolution = 50 * time.Millisecond, 20 * time.Millisecond
	for _, id := range []int{monotonic, raw, coarse, boottime} {
		began := time.Now()
		before, _ := clockGettime(id)
		time.Sleep(sleep)
		after, _ := clockGettime(id)
		if d := after - before; d < sleep-resolution || d > time.Since(began)+resolution {
			t.Errorf("clock %d: a sleep of %v took %v", id, sleep, d)
		}
	}
	for _, id := range []int{10, 99} {
		if _, errno := clockGettime(id); errno != syscall.EINVAL {
			t.Errorf("clock %d: %v", id, errno)
		}
	}
}

func TestClockNanosleep(t *testing.T) {
	const realtime, absolute = 0, 1
	until := time.Now().Add(30 * time.Millisecond).Round(0)
	ts := syscall.NsecToTimespec(until.UnixNano())
	errno := syscall.EINTR
	for errno == syscall.EINTR {
		_, _, errno = syscall.Syscall6(syscall.SYS_CLOCK_NANOSLEEP, realtime, absolute, uintptr(unsafe.Pointer(&ts)), 0, 0, 0)
	}
	if late := time.Since(until); errno != 0 || late < 0 || late > time.Minute {
		t.Errorf("woke %v after the time: %v", late, errno)
	}
}

func TestGOMAXPROCS(t *testing.T) {
	sample := []metrics.Sample{{Name: "/sched/gomaxprocs:threads"}}
	initial := runtime.GOMAXPROCS(7)
	metrics.Read(sample)
	if n := runtime.GOMAXPROCS(0); n != 7 || sample[0].Value.Uint64() != 7 {
		t.Errorf("set to 7, is %d, and %d as a metric", n, sample[0].Value.Uint64())
	}
	runtime.SetDefaultGOMAXPROCS()
	if n := runtime.GOMAXPROCS(0); n != initial {
		t.Errorf("the default is %d, and was %d", n, initial)
	}
}

// TestDate prints the date, and where a new object lies.
func TestDate(t *testing.T) {
	t.Logf("date %s", time.Now().UTC().Format(time.DateTime))
	t.Logf("object %p", new([64]byte))
}
