package progress

import (
	"fmt"
	"slices"

	"github.com/ijongo/ijongo/internal/base/plural"
	"github.com/ijongo/ijongo/internal/base/quote"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

// If this many operations or calls of a cluster have all failed, faults and contention cannot be the reason.
const (
	enoughOperations = 20
	enoughCalls      = 200
)

// doubtOperations adds a doubt for each kind of operation that was tried often and has never succeeded.
func doubtOperations(p *Progress, facts Facts) {
	calls, succeeded := p.Steering.Calls()
	if calls >= enoughCalls && succeeded == 0 && !p.workloadSucceeds() {
		p.addUntested("no call of an operation has succeeded, so the search has tested nothing (fix the harness: ijongo replay shows a run, and its errors)")
		return
	}
	if p.Account != nil && !facts.Near { // with -near the user has chosen the calls, which may be meant to fail
		doubtDeclared(p)
		doubtRequests(p)
		doubtLies(p)
	}
	if p.Workloads == nil {
		return
	}
	for _, k := range p.Workloads.Kinds {
		if k.OK == 0 && k.Total() >= enoughOperations {
			p.addUntested(fmt.Sprintf("workload.%s: none of %d calls of %s has succeeded, so it is not tested; the first failed with: %s (fix that function of the harness, or set it to nil if it is optional)",
				k.Workload, k.Total(), k.Name, quote.Line(k.Error)))
		}
	}
}

// doubtDeclared adds the doubts about the operations that the harness of a cluster declares one by one. Package calls
// makes an operation of every method of a client, and some of those fail on any cluster.
func doubtDeclared(p *Progress) {
	for _, o := range p.Account.Calls {
		if !o.OfWorkload && !o.OfClient && o.Succeeded == 0 && o.Calls >= enoughOperations {
			p.addUntested(fmt.Sprintf("none of %d calls of %s has succeeded, so it is not tested; the last failed with: %s (give the move what it needs, or return nil for an error that it expects)",
				o.Calls, quote.Line(o.Name), quote.Line(o.Error)))
		}
	}
}

// doubtRequests adds the doubts about the operations of nodes. Only the harness rejects a request, so there is no
// fault to blame and no least number of calls.
func doubtRequests(p *Progress) {
	if p.Account.Nodes == nil {
		return
	}
	for _, op := range p.Account.Nodes.Requests {
		if op.Rejected > 0 && op.Answered+op.Taken == 0 {
			p.addUntested(fmt.Sprintf("the nodes have accepted none of %s of %s, so it is not tested (search longer; if that does not help, see in ijongo replay why they call env.Reject)",
				plural.Of(op.Called, "call"), quote.Line(op.Name)))
		}
	}
}

// doubtLies adds a doubt if the harness has liars, and has refused every message that they have changed.
func doubtLies(p *Progress) {
	if p.Account.Nodes == nil {
		return
	}
	var changed, refused uint64
	for _, f := range p.Account.Nodes.Fields {
		changed, refused = changed+f.Changed, refused+f.Refused
	}
	if changed == 0 && refused >= enoughOperations {
		p.addUntested(fmt.Sprintf("the harness has refused or undone all %d changed messages, so no lie is tested (check c.Sign and c.Encode)", refused))
	}
}

// workloadSucceeds reports whether any operation of a workload has succeeded. The calls that steps make
// may all have failed even then, because they found the workload's clients busy.
func (p *Progress) workloadSucceeds() bool {
	return p.Workloads != nil && slices.ContainsFunc(p.Workloads.Kinds, func(k wire.OpKind) bool { return k.OK > 0 })
}
