package runtime

import (
	"internal/goarch"
	"internal/runtime/sys"
	"internal/stringslite"
	"unsafe"
)

// An order is a pair of places in the code that have used the same lock, channel or atomic
// variable one after the other, in different goroutines, or a pair of messages from different
// machines. The same two the other way round are another order. In a program without data races
// these decide which of two conflicting accesses comes first.
var simOrders struct {
	// first has for the hash of each order when it came first, in µs, and in the lowest
	// byte its kind. It is nil unless somebody asks.
	first *[1 << 16]uint64

	// last is by a hash of the address. So an order may be missed, and an object may be
	// taken for one that had its address before.
	last [1 << 12]simUse
}

// The kinds of order. Packages kernel and runtime/cluster have the same numbers.
const (
	simOwnOrder = iota // of the simulation itself
	simLockOrder
	simChanOrder
	simAtomicOrder
)

type simUse struct {
	object, pc uintptr
	by         uint32
	shared     bool // two such uses do not conflict
}

//go:linkname simWatchOrders
func simWatchOrders(first *[1 << 16]uint64) { simOrders.first = first }

// simLocks is called by the methods that take a lock.
//
//go:linkname simLocks
//go:noinline
func simLocks(lock any, shared bool) {
	if simOrders.first != nil {
		simUses(simLockOrder, efaceOf(&lock).data, simCaller(getfp()), shared)
	}
	if simCredit != nil {
		simCloseGap(uintptr(efaceOf(&lock).data), simCaller(getfp()))
	}
}

// simUsesChan is called by the functions that the compiler calls for a channel. To close one counts as sending.
//
//go:noinline
func simUsesChan(c *hchan, sends bool) {
	if c == nil {
		return
	}
	if simOrders.first != nil {
		simUses(simChanOrder, unsafe.Pointer(c), simCaller(getfp()), false)
	}
	if simLocksCount(getg()) {
		simNoteChanUser(c, sends, simCaller(getfp()))
	}
}

// SimLoad returns the address of an atomic variable that is about to be read. Package rewrite
// writes the calls.
//
//go:noinline
func SimLoad[T any](variable *T) *T {
	if simOrders.first != nil {
		simUses(simAtomicOrder, unsafe.Pointer(variable), sys.GetCallerPC(), true)
	}
	return variable
}

// SimStore is the same for one that may be written.
//
//go:noinline
func SimStore[T any](variable *T) *T {
	if simOrders.first != nil {
		simUses(simAtomicOrder, unsafe.Pointer(variable), sys.GetCallerPC(), false)
	}
	return variable
}

// simCaller is from where the caller of the function with a frame pointer was called. To unwind
// the stack would cost more than most locks do. The stack must not move meanwhile.
//
//go:nosplit
func simCaller(fp uintptr) uintptr {
	return *(*uintptr)(unsafe.Pointer(*(*uintptr)(unsafe.Pointer(fp)) + goarch.PtrSize))
}

func simUses(kind uint32, object unsafe.Pointer, pc uintptr, shared bool) {
	now, x := simUse{uintptr(object), pc, getg().sim, shared}, uint64(uintptr(object))
	if now.by == 0 {
		return
	}
	last := &simOrders.last[simMix(&x)%uint64(len(simOrders.last))]
	if last.object == now.object && last.by != now.by && !(last.shared && shared) && *simWhen(uint64(last.pc), uint64(pc)) == 0 {
		if stringslite.HasPrefix(funcname(findfunc(pc)), "internal/") {
			kind = simOwnOrder
		}
		simOrder(kind, uint64(last.pc), uint64(pc))
	}
	*last = now
}

// simOrder notes that one thing has come before another.
//
//go:linkname simOrder
func simOrder(kind uint32, before, after uint64) {
	if simOrders.first == nil {
		return
	}
	if first := simWhen(before, after); *first == 0 {
		*first = uint64(simClock.now/1000)<<8 | uint64(kind)
	}
}

func simWhen(before, after uint64) *uint64 {
	after += simMix(&before)
	return &simOrders.first[uint16(simMix(&after))]
}
