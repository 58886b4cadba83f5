package p

import (
	"errors"
	"sync"
	"sync/atomic"
)

type workers struct {
	once sync.Once
	jobs chan int
}

func newWorkers() *workers {
	w := &workers{jobs: make(chan int)}
	go func() {}() // want goroutine
	return w
}

func otherWorkers() *workers {
	go func() {}() // want goroutine
	return nil
}

func (w *workers) run() {
	w.once.Do(func() {
		go func() {}() // want goroutine
	})
	w.jobs <- 1
}

var (
	once, named, joined sync.Once
	early               = newWorkers()
	lazy                *workers
	own                 workers
	started             bool
	running             atomic.Bool
	jobs                = make(chan int)
	errStopped          = errors.New("stopped")
	handlers            = []func(){perNode}

	ensure = sync.OnceFunc(func() {
		go func() {}() // want goroutine
	})
)

func init() {
	go func() { <-jobs }() // want goroutine
}

func launch() {
	go func() {}() // want goroutine
}

func use() {
	once.Do(func() {
		go func() {}() // want goroutine
	})
	named.Do(launch)
	ensure()
	own.run()
	early.jobs <- 1
	jobs <- 1
	handlers[0]()
	joined.Do(func() {
		var group sync.WaitGroup
		group.Go(func() {})
		group.Wait()
	})
}

func ifNil() {
	if lazy == nil {
		lazy = otherWorkers()
	}
}

func unlessStarted() {
	if started {
		return
	}
	started = true
	go func() {}() // want goroutine
}

func swapped() {
	if running.CompareAndSwap(false, true) {
		go func() {}() // want goroutine
	}
}

func perNode() {
	var once sync.Once
	once.Do(func() { go func() {}() })
	if errStopped != nil {
		go func() {}()
	}
}
