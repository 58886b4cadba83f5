//go:build go1.27

package control

import (
	"strings"

	"github.com/ijongo/ijongo/runtime/internal/clusters/monitor"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// Errors counts the errors of a run's operations by their causes. It has no pointers, and counting does
// not allocate.
type Errors struct {
	used   int
	others uint64 // for whose causes there is no room
	causes [24]struct {
		text  monitor.Text
		count uint64
	}
}

// Count adds an error.
func (e *Errors) Count(message string) {
	cause, i := wire.CauseOf(message), 0
	cause = cause[:min(len(cause), monitor.MaxText)]
	for i < e.used && !wire.SameCause(e.causes[i].text.View(), cause) {
		i++
	}
	switch i {
	case len(e.causes):
		e.others++
		return
	case e.used:
		e.used++
		e.causes[i].text.Set(cause)
	}
	e.causes[i].count++
}

// AddTo adds the errors to an account.
func (e *Errors) AddTo(a *wire.Account) {
	for i := range e.causes[:e.used] {
		a.AddError(wire.ErrorCount{Cause: strings.ToValidUTF8(e.causes[i].text.String(), ""), Count: e.causes[i].count})
	}
	if e.others > 0 {
		a.AddError(wire.ErrorCount{Cause: wire.OtherErrors, Count: e.others})
	}
}
