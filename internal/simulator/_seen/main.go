// Command seen prints what a program can see of chance: a line for each source.
package main

import (
	cryptorand "crypto/rand"
	"fmt"
	"hash/maphash"
	"iter"
	"math/rand"
	randv2 "math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"time"
	"unique"
	"weak"
)

var sources = []struct {
	name string
	see  func() any
}{
	{"goroutines", goroutines},
	{"mutex", mutex},
	{"select", selects},
	{"map", func() any { return keys(16, func(i int) string { return fmt.Sprint(i) }) }},
	{"small map", func() any { return keys(5, func(i int) int { return i }) }},
	{"map of pointers", pointers},
	{"math/rand", func() any { return rand.Int() }},
	{"math/rand/v2", func() any { return randv2.Uint64() }},
	{"crypto/rand", func() any { return cryptorand.Text() }},
	{"maphash", func() any { return maphash.String(maphash.MakeSeed(), "x") }},
	{"temporary file", temporary},
	{"timers", timers},
	{"linked clocks", linked},
	{"pull", pull},
	{"pool", pool},
	{"finalizers", finalizers},
	{"weak pointers", weakPointers},
	{"statistics", statistics},
	{"address", func() any { return fmt.Sprintf("%p", new(int)) }},
	{"address of a goroutine", func() any {
		x := make(chan string)
		go func() { var y [9]int; x <- fmt.Sprintf("%p", &y) }()
		return <-x
	}},
}

func main() {
	for _, s := range sources {
		fmt.Printf("%s: %v\n", s.name, s.see())
	}
}

func goroutines() any {
	var order []int
	var wg sync.WaitGroup
	for i := range 8 {
		wg.Go(func() {
			runtime.Gosched()
			order = append(order, i)
		})
	}
	wg.Wait()
	return order
}

func mutex() any {
	var order []int
	var mu sync.Mutex
	var wg sync.WaitGroup
	for i := range 6 {
		wg.Go(func() {
			for range 3 {
				mu.Lock()
				order = append(order, i)
				time.Sleep(time.Millisecond)
				mu.Unlock()
			}
		})
	}
	wg.Wait()
	return order
}

func selects() any {
	a, b, c := make(chan int, 20), make(chan int, 20), make(chan int, 20)
	for range 20 {
		a <- 1
		b <- 2
		c <- 3
	}
	sum := ""
	for range 20 {
		select {
		case x := <-a:
			sum += fmt.Sprint(x)
		case x := <-b:
			sum += fmt.Sprint(x)
		case x := <-c:
			sum += fmt.Sprint(x)
		}
	}
	return sum
}

func keys[K comparable](n int, key func(int) K) any {
	m := map[K]int{}
	for i := range n {
		m[key(i)] = i
	}
	var order []int
	for _, i := range m {
		order = append(order, i)
	}
	return order
}

func pointers() any {
	return keys(40, func(int) *int { return new(int) })
}

func temporary() any {
	f, err := os.CreateTemp("", "")
	if err != nil {
		return err
	}
	defer os.Remove(f.Name())
	defer f.Close()
	return filepath.Base(f.Name())
}

func timers() any {
	var order []int
	at := time.Now().Add(time.Second)
	for i := range 8 {
		time.AfterFunc(time.Until(at).Truncate(time.Millisecond), func() { order = append(order, i) })
	}
	time.Sleep(2 * time.Second)
	return order
}

func pull() any {
	var log strings.Builder
	var wg sync.WaitGroup
	for i := range 3 {
		wg.Go(func() {
			next, stop := iter.Pull(func(yield func(int) bool) {
				for k := 0; yield(k); k++ {
					runtime.Gosched()
				}
			})
			defer stop()
			for range 3 {
				k, _ := next()
				fmt.Fprint(&log, i, k, " ")
			}
		})
	}
	wg.Wait()
	return log.String()
}

// garbage makes the collector work, sooner or later.
func garbage() {
	for range 1000 + rand.Intn(1000) {
		sink = make([]byte, 1000)
	}
	runtime.Gosched()
}

var sink []byte

// pool returns when a pool was found empty.
func pool() any {
	var made []int
	var p sync.Pool
	for i := range 100 {
		if rand.Intn(5) == 0 {
			x := p.Get()
			if x == nil {
				made = append(made, i)
				x = new(int)
			}
			p.Put(x)
		}
		garbage()
	}
	return made
}

func finalizers() any {
	var order []int
	for i := range 200 {
		x := &[100]int{i}
		if i%2 == 0 {
			runtime.SetFinalizer(x, func(x *[100]int) { order = append(order, x[0]) })
		} else {
			runtime.AddCleanup(x, func(i int) { order = append(order, i) }, i)
		}
		garbage()
	}
	runtime.GC()
	time.Sleep(time.Second)
	return order
}

func statistics() any {
	time.Sleep(time.Duration(rand.Intn(1e9)))
	runtime.GC()
	var s runtime.MemStats
	runtime.ReadMemStats(&s)
	return []any{s.LastGC, s.PauseTotalNs, s.GCCPUFraction, s.OtherSys, s.BuckHashSys}
}

// weakPointers returns how long each of some objects was there.
func weakPointers() any {
	var ages []int
	for i := range 10 {
		w, u := weak.Make(&[10]int{i}), unique.Make(fmt.Sprint(i))
		age := 0
		for ; w.Value() != nil; age++ {
			garbage()
		}
		ages = append(ages, age)
		runtime.KeepAlive(u)
	}
	return ages
}
