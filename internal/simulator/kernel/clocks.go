//go:build linux

package kernel

import (
	"syscall"
	"time"
)

// clockRows are the calls for clocks. All show the time of package time.
var clockRows = []row{
	{name: "clock_gettime", support: simulated, cost: 50, call: (*Kernel).callClockGettime},
	{name: "clock_getres", support: simulated, cost: 50, call: (*Kernel).callClockGetres},
	{name: "gettimeofday", support: simulated, cost: 50, call: (*Kernel).callGettimeofday},
	{name: "time", support: simulated, cost: 50, call: (*Kernel).callTime},
	{name: "times", support: simulated, cost: 50, call: (*Kernel).callTimes},
	{name: "nanosleep", support: simulated, cost: 500, call: (*Kernel).callNanosleep},
	{name: "clock_nanosleep", support: simulated, cost: 500, call: (*Kernel).callClockNanosleep},
}

// The clocks of clock_gettime(2). A negative number is the processor time of a process or thread.
const (
	clockRealtime = iota
	clockMonotonic
	clockProcessTime
	clockThreadTime
	clockMonotonicRaw
	clockRealtimeCoarse
	clockMonotonicCoarse
	clockBoottime
	clockRealtimeAlarm
	clockBoottimeAlarm
	clockUnused
	clockTAI
)

// readClock returns what a clock says, in nanoseconds. The program has been working
// since the machine was booted.
func (k *Kernel) readClock(id uintptr) (int64, error) {
	switch id := int32(id); {
	case id == clockRealtime, id == clockRealtimeCoarse, id == clockRealtimeAlarm, id == clockTAI:
		return time.Now().UnixNano(), nil
	case id == clockUnused, id > clockTAI:
		return 0, syscall.EINVAL
	}
	return int64(k.net.now() - k.booted), nil
}

// give stores a result where the program wants it, if it does.
func give[T any](p uintptr, value T) {
	if p != 0 {
		*(*T)(pointer(p)) = value
	}
}

func (k *Kernel) callClockGettime(a Args) (int, error) {
	now, err := k.readClock(a.A)
	if err != nil {
		return 0, err
	}
	if a.B == 0 {
		return 0, syscall.EFAULT
	}
	give(a.B, syscall.NsecToTimespec(now))
	return 0, nil
}

func (k *Kernel) callClockGetres(a Args) (int, error) {
	_, err := k.readClock(a.A)
	if err == nil {
		give(a.B, syscall.Timespec{Nsec: 1})
	}
	return 0, err
}

func (k *Kernel) callGettimeofday(a Args) (int, error) {
	now := time.Now()
	give(a.A, syscall.Timeval{Sec: now.Unix(), Usec: int64(now.Nanosecond() / 1e3)})
	give(a.B, [2]int32{}) // the time zone is obsolete
	return 0, nil
}

func (k *Kernel) callTime(a Args) (int, error) {
	now := time.Now().Unix()
	give(a.A, now)
	return int(now), nil
}

// ticks is the time since the machine was booted, in hundredths of a second: sysconf(_SC_CLK_TCK) is 100.
func (k *Kernel) ticks() int {
	return int(time.Duration(k.net.now()-k.booted) / (10 * time.Millisecond))
}

func (k *Kernel) callTimes(a Args) (int, error) {
	ticks := k.ticks()
	give(a.A, syscall.Tms{Utime: int64(ticks)})
	return ticks, nil
}

func (k *Kernel) callNanosleep(a Args) (int, error) {
	return k.callClockNanosleep(Args{A: clockMonotonic, C: a.A})
}

func (k *Kernel) callClockNanosleep(a Args) (int, error) {
	const absolute = 1 // TIMER_ABSTIME
	if a.C == 0 {
		return 0, syscall.EFAULT
	}
	ts := *(*syscall.Timespec)(pointer(a.C))
	if ts.Sec < 0 || ts.Nsec < 0 || ts.Nsec >= 1e9 || int32(a.A) == clockUnused || int32(a.A) > clockTAI {
		return 0, syscall.EINVAL
	}
	ts.Sec = min(ts.Sec, 1<<33) // the sum has to fit into a Duration
	d := ts.Nano()
	if a.B&absolute != 0 {
		now, _ := k.readClock(a.A) // there is such a clock
		d -= now
	}
	k.files.sleep(time.Duration(d))
	return 0, nil
}
