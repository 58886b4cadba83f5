package wire

import "bytes"

// DraftMark begins a draft: the binary form in which a run of nodes writes its steps to [Shared] while it draws them. A
// [Request] with Read converts a draft to a scenario. Only the same binary can do so, so a draft is never stored.
const DraftMark = "\x00ijongo draft\x00"

// IsDraft reports whether an input begins with DraftMark.
func IsDraft(input []byte) bool { return bytes.HasPrefix(input, []byte(DraftMark)) }

// NodesMechanisms are the parts of the search of nodes that [Config].Without can name.
var NodesMechanisms = []string{"rare", "untried", "chains"}

// NoFeedback, as the only channel in [Config].Feedback, selects random bytes for a harness of nodes. Without any
// channel, the search draws the runs of such a harness step by step.
const NoFeedback = "none"

// A NodesAccount is what the runs of a harness of nodes have done, beside their faults and checks.
type NodesAccount struct {
	Decisions uint64         // slots and keys that got a value
	Messages  uint64         // that have arrived
	Away      uint64         `json:",omitempty"` // runs that have recovered while some nodes stayed away
	Requests  []RequestCount `json:",omitempty"`
}

// A RequestCount counts the calls of an operation of nodes. Many operations need no response.
type RequestCount struct {
	Name                       string `sum:"key"`
	Called, Answered, Rejected uint64
}

// StepMark follows the number of a step in the timeline of nodes, as in "   3 > deliver a to b". The cue of a step
// has a line of its own, with the same number.
const StepMark = " > "

// Recovery follows StepMark in the timeline, in place of a step, where a phase of the recovery begins.
const Recovery = "recovery"
