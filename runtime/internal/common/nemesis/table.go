//go:build go1.27

package nemesis

import "github.com/ijongo/ijongo/runtime/internal/common/fault"

// A Verb is a kind of step.
type Verb uint8

// The verbs.
const (
	Nothing   Verb = iota // an event whose fault or operation this run does not have
	Wait                  // time passes for all nodes, and messages arrive
	Advance               // time passes for some nodes, and no message arrives
	Deliver               // messages arrive, and no time passes
	Lose                  // messages are lost
	Duplicate             // the first message of a link is sent again
	Reorder               // the first message of a link becomes the last
	Postpone              // the first message of a link is put aside until Release or Heal
	Hold                  // links stall: they deliver nothing, but lose nothing
	Block                 // links deliver nothing, and lose new messages
	Partition             // Block in both directions
	Release               // ends Postpone, Hold and Block on some links
	Heal                  // ends all faults, but nodes that are down stay down
	Pause                 // nodes do not run, while their clocks do
	Resume                // ends Pause
	Kill                  // nodes crash; a scenario also writes it as powercut
	Start                 // nodes that are down start
	Do                    // an operation is called
	When                  // like Wait, until a node visits a state
	Delay                 // the goroutine that has reached a trigger waits
	Stall                 // a callback waits
	Fail                  // a callback returns an error
	SlowDisk              // syncs take longer
	FailDisk              // writes and syncs in the node's directory fail
	Expire                // a fault with the trait Expires ends; only the world takes this step
	Reset                 // the TCP connections between nodes break

	Change      // a faulty node gives a field of a message another value
	Omit        // it leaves out a part of a message, or an element of a list
	Repeat      // it repeats an element of a list
	Withhold    // it does not send a message
	Replay      // it sends a message of its own again
	Forward     // it sends a message that it has received
	Impersonate // it lets a message arrive as one of another node

	// Verbs is the number of verbs.
	Verbs
)

const (
	noMessage  = "no message waits there"
	cutAlready = "the links are cut already"
	noFault    = "there is no fault for it to end"
	noCallback = "the node does not come to that callback meanwhile"
)

var table = [Verbs]Row{
	Nothing: {Traits: Harmless},
	Wait:    {Syntax: ofClusters("wait"), Traits: Harmless},
	When:    {Traits: Harmless},
	Do:      {Syntax: ofClusters("do"), Traits: Harmless},
	Deliver: {
		Syntax: onLinks("deliver", "deliver a to b"), Traits: Harmless | OnLinks,
		Idle: "no message waits there, or the link is cut, or the receiver does not run",
	},

	Lose: {Syntax: onLinks("lose", "lose a to b"), Needs: Losses, Traits: OnLinks | Tried | NeedsPeer, Idle: noMessage},
	Duplicate: {
		Syntax: onLinks("duplicate", "duplicate a to b"), Needs: Duplicates, Traits: OnLinks | Tried | NeedsPeer, Idle: noMessage,
	},
	Reorder: {
		Syntax: onLinks("reorder", "reorder a to b"), Needs: Reorderings, Traits: OnLinks | Tried | NeedsPeer,
		Idle: "fewer than two messages wait there",
	},
	Postpone: {
		Syntax: fault.Syntax{Verb: "postpone", Link: "to", Lasts: "for", Example: "postpone a to b for 1s"},
		Needs:  Reorderings, Traits: OnLinks, Idle: noMessage,
	},
	Hold: {
		Syntax: fault.Syntax{Verb: "hold", Link: "to", Lasts: "for", Example: "hold a to b for 1s"},
		Needs:  Partitions, Traits: OnLinks | Absence, Idle: cutAlready,
	},
	Block:     {Syntax: ofClusters("block"), Needs: Partitions, Traits: OnLinks | Absence, Idle: cutAlready},
	Partition: {Syntax: ofClusters("partition"), Needs: Partitions, Traits: OnLinks | Absence | Tried | NeedsPeer, Idle: cutAlready},
	Reset: {
		Syntax: ofClusters("reset"), Needs: Resets, Traits: OnLinks | Tried | NeedsPeer, Meets: Connection,
		Idle: "the nodes have no TCP connection",
	},

	Advance: {Syntax: fault.Syntax{Verb: "advance", By: "by", Example: "advance a by 1s"}, Needs: Drift, Traits: Tried | NeedsPeer},
	Pause:   {Syntax: ofClusters("pause"), Needs: Pauses, Traits: Absence | Tried},
	Kill:    {Syntax: ofClusters("kill"), Needs: Crashes, Traits: Absence | Tried | Interrupts},
	Delay: {
		Syntax: ofClusters("delay"), Needs: Pauses, Traits: Expires | Interrupts, Meets: Goroutine,
		Idle: "the goroutine holds a lock in a package variable, which would stop other nodes too",
	},

	Stall: {
		Syntax: fault.Syntax{Verb: "stall", Name: fault.Callback, Lasts: "for", Example: "stall apply on a for 1s"},
		Needs:  Callbacks, Traits: Trouble | Expires | Interrupts | Tried, Meets: Callback, Idle: noCallback,
	},
	Fail: {
		Syntax: fault.Syntax{Verb: "fail", Name: fault.Callback, Lasts: "for", Example: "fail store on a for 1s"},
		Needs:  Callbacks, Traits: Trouble | Expires | Interrupts | Tried, Meets: FailableCallback, Idle: noCallback,
	},
	SlowDisk: {
		Syntax: ofClusters("slowdisk"), Needs: Pauses, Traits: Trouble | Expires | Tried, Meets: Sync,
		Idle: "the node syncs nothing meanwhile",
	},
	FailDisk: {
		Syntax: ofClusters("faildisk"), Needs: DiskErrors, Traits: Trouble | Expires | Tried, Meets: Directory, Share: 0.5,
		Idle: "the node neither writes nor syncs in env.Dir meanwhile",
	},

	Release: {Syntax: onLinks("release", "release a to b"), Traits: Repair | OnLinks, Idle: noFault},
	Heal:    {Syntax: ofClusters("heal"), Traits: Repair, Idle: noFault},
	Resume:  {Syntax: fault.Syntax{Verb: "resume", Example: "resume a"}, Traits: Repair, Idle: noFault},
	Start:   {Syntax: ofClusters("start"), Traits: Repair, Idle: noFault},
	Expire:  {Traits: Repair},

	Change: {
		Syntax: onLinks("change", "change Round by -1 in Vote from c to a"),
		Needs:  OffByOne | Zero | Limit | EarlierValue, Traits: Lie | OnLinks | Expires,
	},
	Omit:        {Syntax: onLinks("omit", "omit Cert in Vote from c to a"), Needs: MissingPart | DroppedElement, Traits: Lie | OnLinks | Expires},
	Repeat:      {Syntax: onLinks("repeat", "repeat Votes[0] in Commit from c to a"), Needs: RepeatedElement, Traits: Lie | OnLinks | Expires},
	Withhold:    {Syntax: onLinks("withhold", "withhold every Vote from c to a for 1s"), Needs: Silence, Traits: Lie | OnLinks | Expires},
	Replay:      {Syntax: onLinks("replay", "replay 2nd latest Vote from c to a"), Needs: Replays, Traits: Lie | OnLinks},
	Forward:     {Syntax: onLinks("forward", "forward latest Vote from c to a"), Needs: Forwarding, Traits: Lie | OnLinks},
	Impersonate: {Syntax: onLinks("impersonate", "impersonate b in Vote from c to a"), Needs: Impersonation, Traits: Lie | OnLinks | Expires},
}

// ofClusters returns the syntax of a verb that nodes write as clusters do.
func ofClusters(word string) fault.Syntax { return fault.Syntax{Verb: word} }

// onLinks returns the syntax of a verb that is followed by two ends, as in "lose a to b".
func onLinks(word, example string) fault.Syntax {
	return fault.Syntax{Verb: word, Link: "to", Example: example}
}
