//go:build go1.27

package check

import (
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

// hangUp checks how streams end after their writer has closed its session on purpose.
type hangUp struct {
	*context
	debts map[*flow]*debt
}

// A debt is what the reader of a flow still has to get after the writer has hung up.
type debt struct {
	at    time.Duration // of the hang-up, on the network's clock
	bytes int           // that Writes had counted by then
	ends  []error       // one of which has to follow them; if there are none, any error will do

	isSettled  bool   // the reader has had its error
	state, why string // of the failure, if it has had the wrong one or too few bytes
}

func newHangUp(c *context) any { return &hangUp{context: c} }

func (c *hangUp) observe(e Event) {
	switch e.Kind {
	case HungUp:
		c.evidence.noteOccasion(HangUp, "", Unmet)
		if c.debts == nil {
			c.debts = map[*flow]*debt{}
		}
		for _, f := range c.history.flows {
			if f.writer == e.By && e.Peers.Has(f.to) && !f.isBroken && !f.sawEOF {
				c.debts[f] = &debt{at: e.At, bytes: f.written(), ends: endsOf(f, e.Ends)}
			}
		}
	case Broken:
		maps.DeleteFunc(c.debts, func(f *flow, d *debt) bool { return f.from == e.Node && e.Peers.Has(f.to) && !d.isSettled })
	case StreamEnded:
		c.settle(e.End.in, e.Err)
	}
}

// endsOf returns the errors with which a flow may end, given those of its session.
func endsOf(f *flow, ends []error) []error {
	switch {
	case f.hasSentEOF:
		return []error{io.EOF}
	case f.isClosed && len(ends) > 0:
		return append(slices.Clip(ends), io.EOF)
	}
	return ends
}

// isOwed reports whether the reader of a flow has yet to get its debt, and nothing allows the library to drop that.
func (c *hangUp) isOwed(f *flow) bool {
	d := c.debts[f]
	if d == nil || d.isSettled || f.reader == nil || f.hasLostAnEnd() {
		return false
	}
	mayBeReset := f.back.isLeft || f.isLeft && f.back.isRefused
	_, isMild := c.Mildness()
	return !mayBeReset && (isMild || c.IsCalmSince(d.at-c.Calm()))
}

// settle judges the error that ends a flow. As with an early EOF, the failure waits for the recovery.
func (c *hangUp) settle(f *flow, err error) {
	d := c.debts[f]
	if !c.isOwed(f) {
		if d != nil && !d.isSettled {
			delete(c.debts, f)
		}
		return
	}
	d.isSettled = true
	c.evidence.noteOccasion(HangUp, "", Applied)
	switch {
	case f.read < d.bytes && !f.isLossy:
		d.state = "lost data"
		d.why = fmt.Sprintf("%v ends with %q after %d of the %d bytes that were written before the close", f, err, f.read, d.bytes)
	case len(d.ends) > 0 && !slices.ContainsFunc(d.ends, func(end error) bool { return errors.Is(err, end) }):
		d.state = "wrong error"
		d.why = fmt.Sprintf("%v ends with %q in place of %q", f, err, d.ends[0])
	}
	if d.why != "" && probe.Tracing() {
		c.reporter.Remark(f.to, "finds that %s", d.why)
	}
}

// stall fails the run for a flow that has ended wrongly, and returns the stall for one that has not ended.
func (c *hangUp) stall(p *Poll) *Stall {
	for i, f := range c.history.flows {
		switch d := c.debts[f]; {
		case d == nil || p.HasPassed(HangUp, i):
		case d.why != "":
			c.fail(Failure{Check: HangUp, State: d.state}, "%s", d.why)
		case c.isOwed(f):
			return &Stall{Check: HangUp, Index: i, State: "no error", Why: func() string {
				return fmt.Sprintf("%s has hung up, but the reader of %v gets no error", course.Name(f.from), f)
			}}
		}
	}
	return nil
}
