package judge_test

import (
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/nodes"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// This file has a replicated log with some bugs. The words of a variable stand for edits of its source.

const editsVariable = "EDITED_LOG"

var edits = strings.Fields(os.Getenv(editsVariable))

func edited(word string) bool { return slices.Contains(edits, word) }

func renamed(name string) string {
	if edited("rename") {
		return name + "2"
	}
	return name
}

var phase = probe.Declare(probe.VerbSet, "phase")

// logBugs has the steps that the search may take for each bug.
var logBugs = map[string]string{
	"sendsBeforeSync": "powercut a",
	"syncsLate":       "powercut a",
	"acceptsGap":      "lose a to b",
	"acceptsTwice":    "duplicate a to b",
	"readsLocally":    "do read on a\npartition a from b",
	"writesInMove":    "when phase: wait",
}

type message struct {
	Kind        string
	Slot, Value uint64
}

type replica struct {
	*nodes.Env[message]
	bug     string
	leader  int
	wal     *nodes.File[uint64]
	last    uint64
	serving bool
	moving  bool
}

func FuzzEditedLog(f *testing.F) {
	nodes.Fuzz(f, func(c *nodes.Cluster[*replica, message]) {
		bug := c.Option("bug", bugNames()...)
		leader := -1
		c.Start = func(env *nodes.Env[message]) *replica {
			if edited("draw") {
				probe.Rand()
			}
			if leader < 0 {
				leader = int(probe.Rand() % 3)
			}
			r := &replica{Env: env, bug: bug, leader: leader, wal: nodes.Open[uint64](env, renamed("wal"))}
			r.start()
			return r
		}
		c.Op("write", (*replica).write)
		c.Op("read", (*replica).read)
	})
}

func (r *replica) has(bug string) bool { return r.bug == bug && !edited("fix") }

func (r *replica) start() {
	r.last = uint64(len(r.wal.Records()))
	timeout := 500 * time.Millisecond
	switch {
	case edited("slower"):
		timeout = 870 * time.Millisecond
	case edited("faster"):
		timeout = 310 * time.Millisecond
	}
	var warmUp time.Duration
	if edited("later") {
		warmUp = 2300 * time.Millisecond
	}
	r.After(warmUp+timeout, func() {
		r.serving = !edited("off")
		if edited("heartbeat") {
			r.Every(40*time.Millisecond, func() { r.Broadcast(message{Kind: "Beat"}) })
		}
		if r.ID == r.leader {
			r.lead(timeout)
		}
	})
}

// The values of phase.
const (
	serving = iota
	moving
)

func (r *replica) lead(timeout time.Duration) {
	r.Broadcast(message{Kind: renamed("Lead")})
	if r.bug != "writesInMove" {
		return
	}
	if edited("visit") {
		probe.Set(phase, moving)
	}
	r.Every(timeout+time.Microsecond, func() { // only a trigger comes between two milliseconds
		if r.moving = r.has("writesInMove"); r.moving { // the fix removes the state
			probe.Set(phase, moving)
		}
		r.After(time.Nanosecond, func() {
			r.moving = false
			probe.Set(phase, serving)
		})
	})
}

func (r *replica) write(req nodes.Request) {
	switch {
	case r.ID != r.leader || !r.serving:
		r.Reject(req.ID)
	case edited("batch") && !r.moving:
		r.After(130*time.Millisecond, func() { r.commit(req.ID) })
	default:
		r.commit(req.ID)
	}
}

func (r *replica) commit(request uint64) {
	if edited("sync") {
		r.wal.Sync()
	}
	if edited("write") {
		nodes.Open[uint64](r.Env, "audit").Append(request)
	}
	if edited("send") {
		r.Broadcast(message{Kind: "Hint"})
	}
	if !r.moving {
		r.last++
	}
	entry := message{renamed("Entry"), r.last, request}
	r.wal.Append(request)
	if r.has("sendsBeforeSync") || r.has("syncsLate") {
		r.Broadcast(entry)
	}
	finish := func() {
		r.wal.Sync()
		r.Decide(entry.Slot, request)
		r.Answer(request, entry.Slot)
		if !r.has("sendsBeforeSync") && !r.has("syncsLate") {
			r.Broadcast(entry)
		}
	}
	if r.bug == "syncsLate" {
		r.After(80*time.Millisecond, finish)
	} else {
		finish()
	}
}

func (r *replica) read(req nodes.Request) {
	switch {
	case !r.serving:
		r.Reject(req.ID)
	case r.ID == r.leader || r.has("readsLocally"):
		r.Answer(req.ID, r.last)
	default: // so the fix gives no answer during a partition
		r.Send(r.leader, message{Kind: "Query", Value: req.ID})
	}
}

func (r *replica) Receive(from int, m message) {
	switch m.Kind {
	case "Query":
		r.Send(from, message{"Reply", r.last, m.Value})
	case "Reply":
		r.Answer(m.Value, m.Slot)
	case renamed("Entry"):
		if m.Slot == r.last+1 || m.Slot > r.last && r.has("acceptsGap") || m.Slot == r.last && r.has("acceptsTwice") {
			r.last++
			r.Decide(r.last, m.Value)
		}
	}
}
