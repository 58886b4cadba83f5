//go:build go1.27

package player

import (
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// ofWorkloads is the spec.Run of a harness, through which the stock workloads see it.
type ofWorkloads struct {
	*control.Tally
	h *Harness
}

func (w ofWorkloads) Majority(of spec.Set) (spec.Set, time.Duration) { return w.h.health.Majority(of) }
func (w ofWorkloads) Calm(since time.Duration) time.Duration         { return w.h.health.Calm(since) }
func (w ofWorkloads) Deadline() time.Duration                        { return w.h.recovery.Deadline() }
func (w ofWorkloads) Faultless() bool                                { return w.h.plan.Faultless() }
func (w ofWorkloads) Succeeded(at time.Duration)                     { w.h.meter.Succeeded(at) }
func (w ofWorkloads) CheckLocks()                                    { w.h.hangs.CheckLocks() }

func (w ofWorkloads) Sticky() bool { return w.h.script.Sticky }

func (w ofWorkloads) Traffic() (now, asked, answered time.Duration) {
	return Now(), time.Duration(w.h.block.Credit.LastAsked), time.Duration(w.h.block.Credit.LastAnswered)
}
