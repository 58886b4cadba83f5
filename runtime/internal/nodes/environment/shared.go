//go:build go1.27

package environment

import (
	"errors"
	"fmt"
	"strconv"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/common/sharing"
	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
)

// This file ends a run without a verdict if its nodes have shared something of the process; see package sharing.

// errShared is the panic that keeps a node from using a shared goroutine.
var errShared = errors.New("a node uses a goroutine of the whole process")

func (v *Verdict) beginSharing() {
	sharing.Begin(sharing.Run{Nodes: v.current.spec.Nodes, Accepted: v.current.spec.Shared, Stop: func() {
		v.refuseShared()
		panic(errShared)
	}})
}

// inspect prepares a call that asks about one node. That call then sees the node's clock and package variables.
func (m *machine) inspect() {
	m.lendClock()
	sharing.Enter(m.id)
}

// distrustFailure is deferred by a run. A search reports no failure that sharing may have caused. A replay keeps the
// failure that was saved, unless the crossing is of a kind that fails correct code.
func (v *Verdict) distrustFailure() {
	if list := sharing.Unaccepted(); len(list) > 0 && (v.options.Searching || list[0].Spoils) {
		v.refuseShared()
	}
	if c := sharing.Lasting(); c != nil && v.violation != nil && v.violation.Check == check.Stops {
		v.Refuse(fmt.Errorf("%s: c.Stops cannot tell a leak from this goroutine, which its package starts once for a process (end it in c.Stops, or leave that check out)", c.Pos))
	}
}

// refuseShared ends the run with a mistake if it has crossings that the harness has not accepted.
func (v *Verdict) refuseShared() {
	list := sharing.Unaccepted()
	if len(list) == 0 {
		return
	}
	first := list[0]
	what := first.What
	names := []string{strconv.Quote(first.Name)}
	for _, c := range list[1:] {
		what += fmt.Sprintf("; %s: %s", c.Pos, c.What)
		names = append(names, strconv.Quote(c.Name))
	}
	v.violated = nil
	v.Refuse(fmt.Errorf("%s: the runs are inconclusive: %s (%s; if it is harmless, write c.Shared = append(c.Shared, %s))",
		first.Pos, what, first.Remedy, strings.Join(names, ", ")))
}
