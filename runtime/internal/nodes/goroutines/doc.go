//go:build go1.27

// Package goroutines runs the goroutines and timers of a library's nodes, so that a seed decides all that they do.
//
// The scheduler is the simulator's (internal/simulator/_std/runtime/sim_node.go), so the program has to be built with the
// simulator's overlay. The rest of the process is not simulated: the worker keeps real time, files and pipes.
// Nodes are not machines of a simulated cluster, because a message costs several times as much there, and a step could
// not deliver a single message or advance a single clock.
//
// One goroutine runs at a time, until it ends, calls runtime.Gosched, or blocks at a channel, a lock or a timer. The
// caller can also stop it at the points of the code under test (point.go). It is never preempted anywhere else, so the
// code that nodes call needs no locks.
package goroutines
