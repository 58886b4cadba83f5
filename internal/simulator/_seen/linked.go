package main

import (
	"fmt"
	"time"
	_ "unsafe"
)

//go:linkname nanotime runtime.nanotime
func nanotime() int64

//go:linkname nanotime1 runtime.nanotime1
func nanotime1() int64

//go:linkname walltime runtime.walltime
func walltime() (sec int64, nsec int32)

//go:linkname now time.now
func now() (sec int64, nsec int32, mono int64)

// linkedClocks are the runtime's functions to which libraries link. Each returns nanoseconds.
var linkedClocks = map[string]func() int64{
	"runtime.nanotime":  nanotime,
	"runtime.nanotime1": nanotime1,
	"runtime.walltime": func() int64 {
		sec, nsec := walltime()
		return sec*1e9 + int64(nsec)
	},
	"time.now": func() int64 {
		sec, nsec, _ := now()
		return sec*1e9 + int64(nsec)
	},
	"time.now, monotonic": func() int64 {
		_, _, mono := now()
		return mono
	},
}

// linked returns a reading of each linked clock. It panics if a clock disagrees with package time about a sleep.
func linked() any {
	const sleep = 20 * time.Millisecond
	var readings []int64
	for name, read := range linkedClocks {
		began := time.Now()
		before := read()
		time.Sleep(sleep)
		took := time.Duration(read() - before)
		if took < sleep || took > time.Since(began) {
			panic(fmt.Sprintf("%s: a sleep of %v took %v", name, sleep, took))
		}
		readings = append(readings, before)
	}
	return readings
}
