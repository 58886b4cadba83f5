// Command cluster is a cluster of three machines that say now and then who they are. Its
// harness prints in which 10 ms it has heard of them.
package main

import (
	"encoding/binary"
	"fmt"
	"os"
	"syscall"
	"time"
	"unsafe"
)

// The calls of package internal/syscall, see its cluster.go.
const (
	who = iota
	plan
	boot
	last
	tell
	hear
	mark
)

func call(op, a, b uintptr) int {
	r, _, err := syscall.Syscall(0x696a, op, a, b)
	if err != 0 {
		fmt.Fprintln(os.Stderr, "call", op, err)
		os.Exit(1)
	}
	return int(r)
}

func main() {
	if call(who, 0, 0) == 1 {
		harness()
	} else {
		machine()
	}
}

func harness() {
	const kill, pause, reseed, late, all, ms = 3, 5, 10, 15, 0xf, 1_000_000
	words := []uint64{3, 'a', 0, 0, 0, 'b', 0, 0, 0, 'c', 0, 0, 0,
		kill, 1 << 1, 0, 25 * ms, 0, 0,
		pause, 1 << 2, 0, 15 * ms, 45 * ms, 0,
		late, 1 << 3, 0, 15 * ms, 25 * ms, 20 * ms,
		reseed, all, 0, 60 * ms, 60 * ms, 0,
	}
	if os.Getenv("LATE") != "" {
		words = append(words, pause, all, 0, 60*ms, 65*ms, 0)
	}
	call(plan, uintptr(unsafe.Pointer(&words[0])), uintptr(len(words)))
	for i := uintptr(1); i <= 3; i++ {
		call(boot, i, 0)
	}
	notice := make([]byte, 100)
	for at := time.Duration(0); at < 80*time.Millisecond; {
		n := call(hear, uintptr(unsafe.Pointer(&notice[0])), uintptr(len(notice)))
		from := binary.LittleEndian.Uint64(notice)
		at = time.Duration(binary.LittleEndian.Uint64(notice[8:]))
		if from>>63 == 1 {
			fmt.Printf("%s gone\n", string(rune('a'-1+from&63)))
			call(boot, 1, 0)
			continue
		}
		fmt.Println(string(notice[16:n]), at.Milliseconds()/10)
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
		call(tell, uintptr(unsafe.Pointer(&text[0])), uintptr(len(text)))
		call(mark, 0, 0)
		time.Sleep(10 * time.Millisecond)
	}
}
