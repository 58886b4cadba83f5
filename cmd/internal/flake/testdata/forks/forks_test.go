package forks

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"sync"
	"sync/atomic"
	"testing"
	"time"
)

var (
	shared = filepath.Join(os.TempDir(), "shared")
	ticks  = make(chan int)
)

func init() {
	fmt.Println("initialised", rand.Int())
	go func() {
		runtime.LockOSThread()
		for n := 0; ; n++ {
			ticks <- n
		}
	}()
	<-ticks
	switch os.Getenv("SPOIL") {
	case "file":
		os.WriteFile(shared+".init", nil, 0o600)
	case "flags":
		testing.Init()
		flag.Parse()
	}
}

// TestAll prints what depends on the seed, on addresses and on threads.
func TestAll(t *testing.T) {
	f, err := os.OpenFile(shared, os.O_CREATE|os.O_EXCL|os.O_WRONLY, 0o600)
	if err != nil {
		t.Fatal(err)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Log(os.Getenv("IJONGO_SEED"), f.Fd(), l.Addr(), rand.Int(), time.Now(), <-ticks)
	objects := make(map[*[100]byte]int)
	var mu sync.Mutex
	var all sync.WaitGroup
	for i := range 4 {
		all.Go(func() {
			runtime.LockOSThread()
			defer runtime.UnlockOSThread()
			time.Sleep(time.Millisecond)
			mu.Lock()
			defer mu.Unlock()
			objects[new([100]byte)] = i
		})
	}
	all.Wait()
	for p, i := range objects {
		t.Logf("%p %d", p, i)
	}
	collected := make(chan bool)
	runtime.AddCleanup(new([100]byte), func(c chan bool) { close(c) }, collected)
	runtime.GC()
	<-collected
}

func TestCrash(t *testing.T) {
	os.WriteFile(shared, nil, 0o600)
	panic("crash")
}

func TestSpin(t *testing.T) {
	for {
	}
}

// TestSpinAndEnd has no preemption point, so only sysmon lets the other goroutine run.
func TestSpinAndEnd(t *testing.T) {
	var done atomic.Bool
	go done.Store(true)
	for !done.Load() {
	}
}

func TestNothing(t *testing.T) {}
