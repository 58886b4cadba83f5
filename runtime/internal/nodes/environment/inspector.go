//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/check"
)

// An inspector answers the questions of the checks, and takes what they find. It is a [check.World] and a
// [check.Reporter].
type inspector struct{ w *World }

func (in inspector) Now() time.Duration { return in.w.clocks.Now() }

func (in inspector) Node(id int) any {
	m := &in.w.Processes.machines[id]
	m.inspect()
	return m.node
}

func (in inspector) IsUp(id int) bool { return in.w.Processes.machines[id].node != nil }

func (in inspector) Absence(id int) string { return in.w.Processes.machines[id].explainAbsence() }

func (in inspector) Honest() []any { return in.w.Processes.honestNodes() }

func (in inspector) HonestAtEnd() []any {
	in.w.Processes.machines[in.w.clocks.Furthest()].lendClock()
	return in.Honest()
}

func (in inspector) IsAtRest() bool { return in.w.current.started && !in.w.Processes.isMidWork() }

func (in inspector) IsImpaired(id int) bool {
	m := &in.w.Processes.machines[id]
	hasTrouble := slices.ContainsFunc(in.w.faults.troubles, func(t trouble) bool { return t.Nodes.Has(id) })
	return !m.serves() || len(m.delays) > 0 || hasTrouble
}

func (in inspector) IsCalmSince(t time.Duration) bool { return in.w.faults.isCalmSince(t) }

func (in inspector) Mildness() (faults int, isMild bool) {
	return in.w.faults.mildness.faults, !in.w.faults.mildness.isOver
}

func (in inspector) Waived() string { return in.w.Tally.Waived }

func (in inspector) IsOver() bool { return in.w.Verdict.over }

func (in inspector) Fail(f check.Failure) {
	in.w.timeline.history.contrast(f.Own, f.Rival)
	if p, ok := f.By.(*Process); ok {
		p.fail(f.Check, f.State, "%s", f.Text)
	} else {
		in.w.Verdict.fail(f.Check, f.State, "%s", f.Text)
	}
}

func (in inspector) Remark(node int, format string, args ...any) {
	in.w.Processes.machines[node].tracef(format, args...)
}

func (in inspector) Statement(node int, format string, args ...any) int {
	return in.w.Processes.machines[node].traceStatement(format, args...)
}
