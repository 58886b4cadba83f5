//go:build go1.27

package workload

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"
	"syscall"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/consistency"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// An op is one call of a function of the harness.
type op struct {
	route
	number, session int
	what            string
	result          string
	err             error
	began, ended    time.Duration

	incidental bool // its success is no progress
	vain       bool // it has succeeded, but not found what it asked for

	// Calls and acknowledgments are counted, as simulated instants may be equal.
	call, ack int64
}

// never is the acknowledgment of an operation that is running or has failed.
const never = consistency.Never

func (o *op) ok() bool       { return o.ack != never }
func (o *op) rejected() bool { return errors.Is(o.err, ErrRejected) }

// declined reports whether a running server has rejected the operation. A refused connection has no effect
// either, but means that nothing listens.
func (o *op) declined() bool {
	return o.rejected() && !errors.Is(o.err, syscall.ECONNREFUSED)
}

// precedes reports whether o was acknowledged before p began.
func (o *op) precedes(p *op) bool { return o.ack < p.call }

// kind returns the first word of what it does.
func (o *op) kind() string {
	verb, _, _ := strings.Cut(o.what, " ")
	return verb
}

func (o *op) title() string { return fmt.Sprintf("#%d %s at %s", o.number, o.what, o.machine) }

func (o *op) String() string {
	head := o.title() + ": "
	outcome := o.result
	switch {
	case o.err == ErrRejected:
		outcome = "rejected"
	case o.rejected():
		outcome = "rejected: " + o.err.Error()
	case o.err != nil:
		outcome = "indeterminate: " + o.err.Error()
	case !o.ok():
		return head + fmt.Sprintf("%s (since %.3fs)", clip(cmp.Or(outcome, "running")), o.began.Seconds())
	case outcome == "":
		outcome = "ok"
	}
	return head + fmt.Sprintf("%s (%.3fs to %.3fs)", clip(outcome), o.began.Seconds(), o.ended.Seconds())
}

// clip makes one short line of a text that came from a server.
func clip(text string) string {
	const most = 200
	if len(text) > most {
		text = strings.ToValidUTF8(text[:most], "") + "..."
	}
	return strings.ReplaceAll(strings.TrimSpace(text), "\n", " ")
}

// A conflict is a set of operations that contradict each other.
type conflict struct {
	summary string
	ops     []*op // may have nil and duplicates

	unanswered bool // its one operation is a final read that has failed
}

func conflictOf(summary string, ops ...*op) error { return &conflict{summary: summary, ops: ops} }

// Facts makes it a player.Factual.
func (c *conflict) Facts() wire.Facts {
	return wire.Facts{Unanswered: c.unanswered, Stalled: isUnanswered(c)}
}

// isUnanswered reports whether an error is a conflict in which no operation has succeeded.
func isUnanswered(err error) bool {
	c, ok := err.(*conflict)
	for i := 0; ok && i < len(c.ops); i++ {
		ok = c.ops[i] == nil || !c.ops[i].ok()
	}
	return ok && len(c.ops) > 0
}

// mostListed bounds the operations in a report. The latest are kept.
const mostListed = 12

func (c *conflict) Error() string {
	var ops []*op
	listed := map[*op]bool{nil: true}
	for _, o := range c.ops {
		if !listed[o] {
			listed[o], ops = true, append(ops, o)
		}
	}
	slices.SortFunc(ops, func(a, b *op) int { return cmp.Compare(a.number, b.number) })
	lines := []string{c.summary}
	if more := len(ops) - mostListed; more > 0 {
		lines, ops = append(lines, "("+count(more, "earlier operation")+")"), ops[more:]
	}
	for _, o := range ops {
		lines = append(lines, o.String())
	}
	return strings.Join(lines, "\n")
}

func count(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprint(n, " ", noun)
}

func (o *op) outcome() wire.Result {
	switch {
	case o.ok():
		return wire.Succeeded
	case o.rejected():
		return wire.Rejected
	}
	return wire.Indeterminate
}
