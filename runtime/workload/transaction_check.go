//go:build go1.27

package workload

import (
	"fmt"
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/isolation"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// checkIsolated only names the final checks: each anomaly fails under a name of its own.
const checkIsolated = "transactions are isolated"

func anomalyCheck(name string) string { return "there is no " + name + " anomaly" }

func (t *transactor) declareAnomalies() {
	for _, name := range isolation.Level(t.Level).Anomalies() {
		t.declare(anomalyCheck(name))
	}
}

// txnCost is what a transaction takes from the budget, each time that a known anomaly repeats a check.
const txnCost = 100

// check fails the run if the history has an anomaly. It needs no budget unless that is known.
func (t *transactor) check() {
	for t.undecided == "" {
		a := isolation.Check(t.history, isolation.Level(t.Level))
		if a == nil {
			return
		}
		t.violated(anomalyCheck(a.Name), t.explain(a))
		if !t.disregard(a) {
			t.cannotDecide("a known " + a.Name + " anomaly hides others (name a weaker Level)")
		}
		t.afford(txnCost * len(t.history))
	}
}

// disregard makes the transactions of a known anomaly indeterminate, which takes their reads out of the
// history, and reports whether any was not.
func (t *transactor) disregard(a *isolation.Anomaly) (changed bool) {
	for _, i := range a.Txns {
		if txn := &t.history[i]; txn.Outcome == isolation.Committed {
			txn.Outcome, changed = isolation.Indeterminate, true
		}
	}
	return changed
}

// explain returns an anomaly in words, with its cycle and the values that it is about.
func (t *transactor) explain(a *isolation.Anomaly) error {
	lines := []string{fmt.Sprintf("%s (level: %v)", a.Summary, t.Level)}
	for _, e := range a.Cycle {
		lines = append(lines, fmt.Sprintf("#%d -%s-> #%d: %s", t.calls[e.From].number, e.Kind, t.calls[e.To].number, e.Why))
	}
	var calls []*op
	for _, i := range a.Txns {
		calls = append(calls, t.calls[i])
	}
	return &anomaly{t.about(conflictOf(strings.Join(lines, "\n"), calls...), a.Txns...), t, a}
}

// An anomaly is evidence that may be a cycle, which ijongo explain draws.
type anomaly struct {
	*evidence
	of    *transactor
	found *isolation.Anomaly
}

// Cycle makes it a player.Cyclic.
func (a *anomaly) Cycle() *wire.Cycle {
	if a.found.Cycle == nil {
		return nil
	}
	c := &wire.Cycle{Anomaly: a.found.Name}
	for _, e := range a.found.Cycle {
		call := a.of.calls[e.From]
		txn := wire.Transaction{
			Number: call.number, Machine: call.machine, Result: call.outcome(), Began: call.began, Ended: call.ended,
			Next: wire.Dependency{Kind: e.Kind, Key: e.Key, Why: e.Why},
		}
		for _, o := range a.of.history[e.From].Ops {
			m := wire.MicroOp{Key: o.Key, Writes: isWrite(o), Text: describeOp(o)}
			if !m.Writes && call.ok() {
				m.Text += " = " + describeRead(o, mostWrites)
			}
			txn.Ops = append(txn.Ops, m)
		}
		c.Transactions = append(c.Transactions, txn)
	}
	return c
}
