package runtime

import (
	"internal/stringslite"
	"unsafe"
)

// This file finds the requests that wait although their clients have gone, and the goroutines that can never
// run again.

// A simClient is a client of package kernel.
type simClient struct {
	socket  unsafe.Pointer
	answers uint32
	reader  bool

	abandoned bool // at the latest examination
	leaked    bool // nothing can end its wait
}

//go:linkname simOwnClient
func simOwnClient() *simClient { return &getg().simClient }

// simHandlerStarters start one goroutine for each request of a connection that carries many.
var simHandlerStarters = [...]string{"net/http.(*http2serverConn).", "golang.org/x/net/http2.(*serverConn).", "google.golang.org/grpc.(*Server).serveStreams"}

// simIsIn reports whether the name of the function at pc has one of some prefixes.
func simIsIn(pc uintptr, prefixes ...string) bool {
	name := funcname(findfunc(pc))
	for _, prefix := range prefixes {
		if stringslite.HasPrefix(name, prefix) {
			return true
		}
	}
	return false
}

// simSleepsInRequest reports whether a blocked goroutine sleeps while it owes an answer, as in a loop of retries.
func simSleepsInRequest(gp *g) bool { return gp.waitreason == waitReasonSleep && gp.simWorker.owes }

// simWaitsForEver reports whether a blocked goroutine was written to last as long as its process, like one that
// waits for the end of context.Background.
func simWaitsForEver(gp *g) bool {
	return gp.waitreason == waitReasonChanReceiveNilChan || gp.waitreason == waitReasonSelectNoCases
}

// simFindAbandoned marks the blocked goroutines of the caller's machine that a function accepts, and reports
// whether there are any.
//
//go:linkname simFindAbandoned
func simFindAbandoned(is func(c *simClient, handler bool) bool) (found bool) {
	group := getg().simGroup
	forEachGRace(func(gp *g) {
		if c := &gp.simClient; c.socket != nil && gp.simGroup == group {
			blocked := readgstatus(gp)&^_Gscan == _Gwaiting && (simAwaitsPartner(gp) || simLockWaitOf(gp).address != 0 || simSleepsInRequest(gp))
			handler := simIsIn(gp.gopc, simHandlerStarters[:]...)
			c.abandoned = blocked && simLocksCount(gp) && (c.reader || handler || !simWaitsForEver(gp)) && is(c, handler)
			found = found || c.abandoned
		}
	})
	return found
}

// simFindLeaked marks the goroutines that wait for something which no other goroutine can reach. That takes a
// garbage collection.
//
//go:linkname simFindLeaked
func simFindLeaked() {
	simGC.findsLeaks = true
	goroutineLeakGC()
	simGC.findsLeaks = false
}

// simMarkLeaked is called after such a collection. The rest of the simulation expects the usual status.
func simMarkLeaked() {
	forEachGRace(func(gp *g) {
		if gp.atomicstatus.CompareAndSwap(_Gleaked, _Gwaiting) {
			gp.simClient.leaked = true
		}
	})
}

// simPrintMarks prints the lines of an examination for the marks of a goroutine.
func simPrintMarks(gp *g) {
	if gp.simClient.abandoned {
		print("abandoned ", gp.goid, "\n")
	}
	if gp.simClient.leaked {
		print("leaked ", gp.goid, "\n")
	}
}
