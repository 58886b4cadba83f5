// Command cluster is a cluster of three machines that say now and then who they are. Its
// harness prints in which 10 ms it has heard of them.
package main

import (
	"fmt"
	"os"
	"runtime"
	"strconv"
	"sync"
	"syscall"
	"testing"
	"time"
	"unsafe"

	"example.com/cluster/abi"
)

func call(op, a, b uintptr) int {
	r, _, err := syscall.Syscall(abi.Trap, op, a, b)
	if err != 0 {
		fmt.Fprintln(os.Stderr, "call", op, err)
		os.Exit(1)
	}
	return int(r)
}

func main() {
	if n, err := strconv.Atoi(os.Getenv("SITES")); err == nil {
		fmt.Println(locate(1))
		fmt.Println(locate(n))
		return
	}
	if n, err := strconv.Atoi(os.Getenv("TOKENS")); err == nil {
		fmt.Println(allocationsOfTokens(n), "allocations")
		return
	}
	switch n, err := strconv.Atoi(os.Getenv("LOCKS")); {
	case err == nil:
		fmt.Println(allocationsOfLocks(n), "allocations")
	case call(abi.OpWho, 0, 0) == 1:
		harness()
	default:
		machine()
	}
}

// allocationsOfLocks takes and releases two nested locks n times.
func allocationsOfLocks(n int) float64 {
	var outer sync.Mutex
	var inner sync.RWMutex
	return testing.AllocsPerRun(1, func() {
		for range n / 2 { // the function is called twice
			outer.Lock()
			inner.RLock()
			inner.RUnlock()
			outer.Unlock()
		}
	})
}

var site abi.CallSite

// locate asks n times where it was called.
func locate(n int) (nth, of int) {
	var pcs [2]uintptr
	runtime.Callers(1, pcs[:])
	for range n {
		site = abi.CallSite{PC: pcs[1], Callee: pcs[0]}
		call(abi.OpCallSite, uintptr(unsafe.Pointer(&site)), 0)
	}
	return site.Nth, site.Of
}

var crediting = abi.Crediting{Credit: new(abi.Credit)}

// allocationsOfTokens takes and returns a token n times.
func allocationsOfTokens(n int) float64 {
	call(abi.OpCredit, uintptr(unsafe.Pointer(&crediting)), 0)
	tokens := make(chan struct{}, 1)
	tokens <- struct{}{}
	return testing.AllocsPerRun(1, func() {
		for range n / 2 { // the function is called twice
			tokens <- <-tokens
		}
	})
}

func harness() {
	const all, ms = 0xf, 1_000_000
	plan := &abi.Plan{Machines: 3, Names: [abi.Machines][abi.NameSize]byte{1: {'a'}, 2: {'b'}, 3: {'c'}}}
	faults := append(plan.Faults[:0],
		abi.Fault{Kind: abi.Kill, From: 1 << 1, At: 25 * ms},
		abi.Fault{Kind: abi.Pause, From: 1 << 2, At: 15 * ms, Until: 45 * ms},
		abi.Fault{Kind: abi.Late, From: 1 << 3, At: 15 * ms, Until: 25 * ms, Arg: 20 * ms},
		abi.Fault{Kind: abi.Reseed, From: all, At: 60 * ms, Until: 60 * ms},
	)
	if os.Getenv("LATE") != "" {
		faults = append(faults, abi.Fault{Kind: abi.Pause, From: all, At: 60 * ms, Until: 65 * ms})
	}
	plan.Planned = uint64(len(faults))
	call(abi.OpPlan, uintptr(unsafe.Pointer(plan)), 0)
	for i := uintptr(1); i <= 3; i++ {
		call(abi.OpBoot, i, 0)
	}
	notice := new(struct {
		abi.Notice
		text [100]byte
	})
	for at := time.Duration(0); at < 80*time.Millisecond; {
		n := call(abi.OpHear, uintptr(unsafe.Pointer(notice)), unsafe.Sizeof(*notice)) - int(unsafe.Sizeof(notice.Notice))
		at = time.Duration(notice.At)
		if notice.Kind == abi.MailGone {
			fmt.Printf("%s gone\n", string(rune('a'-1+notice.From)))
			call(abi.OpBoot, 1, 0)
			continue
		}
		fmt.Println(string(notice.text[:n]), at.Milliseconds()/10)
	}
}

func machine() {
	name, _ := os.Hostname()
	text := []byte(name)
	if old, err := os.ReadFile("name"); err == nil { // of the process before, on this machine
		text = append(old, '\'')
	}
	if err := os.WriteFile("name", text, 0o600); err != nil {
		panic(err)
	}
	for {
		call(abi.OpTell, uintptr(unsafe.Pointer(&text[0])), uintptr(len(text)))
		call(abi.OpMark, 0, 0)
		time.Sleep(10 * time.Millisecond)
	}
}
