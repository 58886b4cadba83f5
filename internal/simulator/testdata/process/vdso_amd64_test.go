package process

import (
	"syscall"
	"testing"
	"time"
)

func TestClockFromAssembly(t *testing.T) {
	var tv syscall.Timeval
	if errno := gettimeofday(&tv); errno != 0 || time.Since(time.Unix(tv.Sec, 0)).Abs() > time.Minute {
		t.Errorf("%v at %v: %v", time.Unix(tv.Sec, 0), time.Now(), errno)
	}
}
