package c

import (
	"flag"
	"fmt"
	"io"
	"net"
	"os"
	"os/signal"
	"os/user"
	"path/filepath"
	"runtime"
	"runtime/pprof"
	"sync"
	"testing"
	"time"
)

var (
	nap = flag.Duration("nap", time.Millisecond, "how long C sleeps")
	end = flag.String("end", "", "how C ends the process")
)

func check(t *testing.T, line int) {
	t.Helper()
	if line != 0 {
		t.Errorf("cases.c:%d", line)
	}
}

func TestFiles(t *testing.T) {
	name := filepath.Join(t.TempDir(), "file") // in the simulator, no real one
	check(t, files(name))
	if b, err := os.ReadFile(name); string(b) != "mapped42" {
		t.Errorf("got %q, %v", b, err)
	}
}

func TestClocks(t *testing.T) {
	signal.Ignore()
	defer signal.Reset()
	before := time.Now()
	check(t, sleeps(int(nap.Milliseconds())))
	if got, after := now(), time.Now(); got.Sub(before) < 5**nap || got.After(after) {
		t.Errorf("C has %v, between %v and %v", got, before, after)
	}
}

func TestSockets(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	go func() {
		if c, err := l.Accept(); err == nil {
			io.Copy(c, c)
			c.Close()
		}
	}()
	check(t, echo(l.Addr().(*net.TCPAddr).Port))
}

func TestLocks(t *testing.T) {
	var wg sync.WaitGroup
	for i := range 20 {
		wg.Go(func() {
			if i%2 == 0 {
				runtime.LockOSThread()
				defer runtime.UnlockOSThread()
			}
			swapOwn(i)
			check(t, exclude())
			runtime.GC()
			if got := swapOwn(0); i%2 == 0 && got != i {
				t.Errorf("goroutine %d has the thread of %d", i, got)
			}
		})
	}
	wg.Wait()
}

func TestMany(t *testing.T) {
	var wg sync.WaitGroup
	for range 300 {
		wg.Go(func() { check(t, sleeps(1)) })
	}
	wg.Wait()
}

func TestThreads(t *testing.T) {
	check(t, threads())
	order := []int{<-workers, <-workers, <-workers, <-workers}
	if fmt.Println("workers:", order); 1<<order[0]|1<<order[1]|1<<order[2]|1<<order[3] != 15 {
		t.Error("threads share their storage")
	}
}

func TestPanic(t *testing.T) {
	func() {
		defer func() {
			if got := recover(); got != "through C" {
				t.Errorf("recovered %v", got)
			}
		}()
		panics()
	}()
	check(t, exclude())
}

func TestNames(t *testing.T) { check(t, names()) }

func TestIntrospection(t *testing.T) { check(t, introspects()) }

func TestChance(t *testing.T) { chance() }

// TestUser has the C library load modules and try a socket.
func TestUser(t *testing.T) {
	if u, err := user.LookupId("0"); err != nil || u.Username != "root" {
		t.Errorf("got %v, %v", u, err)
	}
	if _, err := user.Lookup("no such user"); err == nil {
		t.Error("found no such user")
	}
}

// TestSignals has real ones arrive while C runs.
func TestSignals(t *testing.T) {
	if err := pprof.StartCPUProfile(io.Discard); err != nil {
		t.Fatal(err)
	}
	defer pprof.StopCPUProfile()
	for range 20_000 {
		now()
	}
}

// TestHandlers has several threads wait in handlers of faults at once.
func TestHandlers(t *testing.T) {
	handleFaults()
	defer restoreFaults()
	var wg sync.WaitGroup
	for range 4 {
		wg.Go(func() {
			check(t, unprotects())
			check(t, jumps())
		})
	}
	wg.Wait()
	check(t, overflows())
	defer func() {
		if _, ok := recover().(runtime.Error); !ok {
			t.Error("the handler has not passed a fault of Go on")
		}
	}()
	*nowhere = 1
}

var nowhere *int

func TestRaise(t *testing.T) { check(t, raises()) }

func TestEarlyHandler(t *testing.T) { check(t, early()) }

func TestEnd(t *testing.T) {
	if *end == "system" {
		fmt.Println("system:", system("true") == 0)
	} else if *end != "" {
		ends[*end]()
	}
}
