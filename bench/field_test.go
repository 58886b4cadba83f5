package main

import (
	"bytes"
	"strings"
	"testing"
	"time"
)

func TestCPULogResumesWithoutBuilds(t *testing.T) {
	file, clock, stops := bytes.NewBufferString("3s\tearlier\n70s\tlast\n"), time.Duration(0), 0
	log := cpuLog{file: file, now: func() time.Duration { clock += 10 * time.Second; return clock }}
	if err := log.resume(); err != nil {
		t.Fatal(err)
	}
	err := log.copy(strings.NewReader("building\nijongo: seed 1\nruns: 1\nruns: 2\n"), 90*time.Second, func() { stops++ })
	if want := "70s\tbuilding\n70s\tijongo: seed 1\n80s\truns: 1\n90s\truns: 2\n"; err != nil || file.String() != want || stops != 1 {
		t.Errorf("%v, %d stops, and the log\n%s", err, stops, file)
	}
}
