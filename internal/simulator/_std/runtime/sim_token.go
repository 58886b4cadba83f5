package runtime

import "unsafe"

// A token is what a goroutine takes from a semaphore or a pool. It is no new work, so the goroutine keeps
// its request. Only their use tells tokens from jobs; package simulator lists the rules.

// A simChanUse says how a channel has been used. It lies in the padding of an hchan.
type simChanUse uint16

const (
	simHasJobs     simChanUse = iota // the latest value was a job
	simHasTokens                     // the latest value was a token
	simIsSemaphore                   // all values are tokens
	simIsNew                         // only its maker has used it, to send; see simMadeBy
)

// simMadeBy returns the use of a channel that gp has just made.
//
//go:nosplit
func simMadeBy(gp *g) simChanUse { return simIsNew + simChanUse(gp.sim%(1<<15)) }

// simBorrowers is indexed by the numbers of goroutines, which share its entries.
var simBorrowers [1 << 8]simBorrower

// A simBorrower is what a goroutine has lately done with buffered channels.
type simBorrower struct {
	number   uint32
	wokenFor uint16 // the latest request that it has taken in simWakes
	next     uint8  // the balance that is replaced next
	balances [8]simBalance
}

type simBalance struct {
	channel uintptr
	taken   int32 // receives minus sends
	asked   bool  // the goroutine has received, or has tried to
}

// simMostTokens bounds what a goroutine holds of one pool. One that has taken more is a worker.
const simMostTokens = 4

func simBorrowerOf(gp *g) *simBorrower {
	b := &simBorrowers[gp.sim%uint32(len(simBorrowers))]
	if b.number != gp.sim {
		*b = simBorrower{number: gp.sim}
	}
	return b
}

func simBalanceOf(gp *g, c *hchan) *simBalance {
	b, address := simBorrowerOf(gp), uintptr(unsafe.Pointer(c))
	for i := range b.balances {
		if b.balances[i].channel == address {
			return &b.balances[i]
		}
	}
	oldest := &b.balances[int(b.next)%len(b.balances)]
	*oldest = simBalance{channel: address}
	b.next++
	return oldest
}

// simSendsToken notes that gp sends a value, and reports whether that is a token. It also works before
// the program asks for credit, because an init function may fill a semaphore.
func simSendsToken(c *hchan, gp *g, intoBuffer bool) bool {
	returns := false
	if c.dataqsiz > 0 && simFollowed(gp) {
		b := simBalanceOf(gp, c)
		returns = b.asked && b.taken <= simMostTokens
		b.taken--
	}
	switch {
	case c.simUse == simIsSemaphore:
	case c.simUse == simMadeBy(gp) && intoBuffer:
		if c.elemsize == 0 && c.dataqsiz > 1 && c.qcount+1 == c.dataqsiz {
			c.simUse = simIsSemaphore
		}
	case returns:
		c.simUse = simHasTokens
	default:
		c.simUse = simHasJobs
	}
	return c.simUse != simHasJobs
}

// simReceives is called when gp gets a value, which is either a token or a job of a request. A goroutine
// that has sent more than it has received is releasing a semaphore.
func simReceives(c *hchan, gp *g, token bool, request uint16) {
	if c.simUse >= simIsNew {
		c.simUse = simHasTokens
	}
	if !simFollowed(gp) {
		return
	}
	if c.dataqsiz > 0 {
		b := simBalanceOf(gp, c)
		token = token || b.taken < 0
		b.taken, b.asked = b.taken+1, true
	}
	if token {
		request = gp.simWorker.request
	}
	simGiveWork(gp, request)
}

// simPolls is called by a receive that does not block. A goroutine that finds a pool empty makes a new item,
// and returns that. A channel with room for one value is more often emptied in order to replace the value.
func simPolls(c *hchan) {
	if gp := getg(); c != nil && c.dataqsiz > 1 && simFollowed(gp) {
		simBalanceOf(gp, c).asked = true
	}
}

// simWakes is called when the calling goroutine wakes gp, in a way that both semaphores and queues use.
// While a client waits for the request of gp, it is a semaphore, unless gp was also woken for that request.
func simWakes(gp *g) {
	simHandsWork(getg())
	if !simFollowed(gp) {
		return
	}
	b, request := simBorrowerOf(gp), gp.simWorker.request
	if simCredit.Calls[request] == 0 || b.wokenFor == request {
		request = getg().simWorker.request
		b.wokenFor = request
	}
	simGiveWork(gp, request)
}
