// Package suite uses what package testing has.
package suite

import (
	"context"
	"flag"
	"fmt"
	"os"
	"runtime"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"testing/synctest"
	"time"
)

var greeting = flag.String("greeting", "hello", "what TestMain says")

func TestMain(m *testing.M) {
	flag.Parse()
	fmt.Println(*greeting)
	code := m.Run()
	fmt.Println("goodbye")
	os.Exit(code)
}

func TestParallel(t *testing.T) {
	t.Cleanup(func() { t.Log("all are done") })
	for i := range 3 {
		t.Run(fmt.Sprint(i), func(t *testing.T) {
			t.Parallel()
			time.Sleep(time.Duration(i+1) * 50 * time.Millisecond)
			t.Log("slept", i)
		})
	}
}

func TestBeside(t *testing.T) {
	t.Parallel()
	time.Sleep(10 * time.Millisecond)
}

func TestFolder(t *testing.T) {
	dir := t.TempDir()
	t.Chdir(dir)
	if err := os.WriteFile("x", nil, 0o666); err != nil {
		t.Fatal(err)
	}
}

func TestDeadline(t *testing.T) {
	if d, ok := t.Deadline(); !ok || time.Until(d) > time.Minute {
		t.Error("no deadline")
	}
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	<-ctx.Done()
	t.Log(ctx.Err())
}

func TestSkipped(t *testing.T) { t.Skip("not today") }

func TestFails(t *testing.T) {
	t.Run("here", func(t *testing.T) { t.Error("as it should") })
}

func TestBubble(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		start := time.Now()
		var done atomic.Bool
		go func() {
			time.Sleep(time.Hour)
			done.Store(true)
		}()
		synctest.Wait()
		t.Log(done.Load(), start.UTC())
		time.Sleep(time.Hour)
		synctest.Wait()
		t.Log(done.Load(), time.Since(start))
	})
}

// forever skips what would not end well.
func forever(t *testing.T) {
	if os.Getenv("FOREVER") == "" {
		t.Skip("would not end")
	}
}

func TestForever(t *testing.T) {
	forever(t)
	select {}
}

func TestForeverBusy(t *testing.T) {
	forever(t)
	for {
		time.Sleep(time.Second)
	}
}

func TestForeverPanics(t *testing.T) {
	forever(t)
	panic("oh")
}

func TestForeverSpins(t *testing.T) {
	forever(t)
	// The runtime has to notice without opening a file, which would take a number from the program.
	if err := syscall.Setrlimit(syscall.RLIMIT_NOFILE, new(syscall.Rlimit)); err != nil {
		t.Fatal(err)
	}
	var done atomic.Bool
	begin := time.Now()
	go func() {
		for range 5 {
			time.Sleep(10 * time.Millisecond)
		}
		if d := time.Since(begin); d > 100*time.Millisecond {
			t.Errorf("50ms of sleep took %v", d)
		}
		done.Store(true)
	}()
	for !done.Load() {
	}
}

// TestForeverAsks asks again and again until a timer has fired. In a simulation that must not
// take as much work as the time would have room for.
func TestForeverAsks(t *testing.T) {
	forever(t)
	var mu sync.Mutex
	done, asked := false, 0
	time.AfterFunc(5*time.Second, func() {
		mu.Lock()
		done = true
		mu.Unlock()
	})
	for fired := false; !fired; asked++ {
		mu.Lock()
		fired = done
		mu.Unlock()
	}
	if asked > 10_000_000 {
		t.Error("asked", asked, "times")
	}
}

var garbage []byte

// TestForeverAllocates makes a gigabyte of garbage in one turn.
func TestForeverAllocates(t *testing.T) {
	forever(t)
	for range 1000 {
		garbage = make([]byte, 1<<20)
	}
	var stats runtime.MemStats
	if runtime.ReadMemStats(&stats); stats.HeapAlloc > 300<<20 {
		t.Errorf("%d bytes are in use after %d collections", stats.HeapAlloc, stats.NumGC)
	}
}

var turns = flag.Int("turns", 100, "how often TestTurns passes the turn")

func TestTurns(t *testing.T) {
	ping, pong := make(chan bool), make(chan bool)
	go func() {
		for range ping {
			pong <- true
		}
	}()
	for range *turns / 2 {
		ping <- true
		<-pong
	}
	close(ping)
}

func Example() {
	fmt.Println("an example")
	// Output: an example
}
