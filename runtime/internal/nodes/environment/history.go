//go:build go1.27

package environment

// A history links the records of a timeline, so that a diagram can show the messages that have led to a decision.
// See the fields ID and After of wire.Record.
type history struct {
	latest int // the ID that was given last
	cause  int // the arrival or request for which a node works now, or 0 if it works for a timer
	rival  int // the statement that the failing one contradicts, or 0
	own    int // the failing statement, or 0

	stated map[uint64]int // the first statement of an agree annotation on each key
	stages []passedStage  // of all attempts

	taken origin // of the message that was sent or taken from a link last
}

// An origin says where a message comes from.
type origin struct {
	after int   // the cause for which its sender worked
	stack int   // of the call of Send, as in wire.Point
	lies  []int // the indexes of the steps that have acted on it as lies
}

// An envelope is a message on a link, in a run that records where messages come from, or if it is a lie.
type envelope struct {
	origin
	message any
}

func (h *history) nextID() int {
	h.latest++
	return h.latest
}

// beginTask keeps the cause for a task that follows the record of an arrival or a request, or goes on with earlier work.
func (h *history) beginTask(kind taskKind) {
	if kind != receiving && kind != serving && kind != resuming {
		h.cause = 0
	}
}

// contrast notes the records of the two statements of the run's first disagreement.
func (h *history) contrast(own, earlier int) {
	if h.own == 0 {
		h.own = own
		h.rival = earlier
	}
}
