//go:build go1.27

package goroutines

import "unsafe"

// host has the functions that the overlay adds to package runtime. It is zero without the overlay.
// Times are nanoseconds since 1970.
//
// The name of the symbol is not this package's path, and never changes: the overlay of any release has to find it in
// the runtime of any other.
//
//go:linkname host github.com/ijongo/ijongo/runtime/internal/goroutines.host
var host struct {
	beginRun func(seed uint64)
	endRun   func()

	// newNode returns an empty group of goroutines, whose scheduling follows from the seed and the name. A goroutine
	// that does not recover from a panic calls onPanic, which must not return.
	newNode func(name uint32, onPanic func(value any)) unsafe.Pointer

	// event sets the node's clock, and starts f unless it is nil. It reports whether all goroutines have
	// blocked within a number of turns.
	event func(node unsafe.Pointer, now int64, f func(), turns int) bool

	nextTimer func(node unsafe.Pointer) int64 // 0 if there is none
	endNode   func(node unsafe.Pointer)
}

// Available reports whether the program was built with the simulator's overlay.
func Available() bool { return host.event != nil }

// hosts tells package draw that the program has nodes, before any package is initialized.
//
//go:linkname hosts github.com/ijongo/ijongo/runtime/internal/goroutines.hosts
var hosts = Available

// points has further functions of the overlay, in a variable of their own because the type of host is released.
//
//go:linkname points github.com/ijongo/ijongo/runtime/internal/goroutines.points
var points struct {
	// listen makes a goroutine of a node call f before it uses a channel or takes a lock, and after it has released
	// one. Callers is a hash of the innermost frames of its stack.
	listen func(f func(callers, goroutine uint64))

	holdsShared  func() bool           // the calling goroutine holds a lock in a package variable
	othersCanRun func() bool           // another goroutine waits for its turn
	group        func() unsafe.Pointer // of the calling goroutine, or nil
	setClock     func(node unsafe.Pointer, now int64)

	timers *[64]int64   // the longest timer whose duration has so many bits
	onSpin *func() bool // see Scheduler.OnSpin
	access func()       // makes its caller a point
}
