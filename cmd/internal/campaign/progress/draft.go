package progress

import (
	"fmt"

	"github.com/ijongo/ijongo/internal/base/quote"
)

// A Draft has the parts of a harness that nobody has filled in, as ijongo init leaves them.
type Draft struct {
	EmptyOps   []string // of nodes that report no results
	Unattached []string // the variables with a workload that the cluster does not use
}

// doubtDraft adds a doubt for each such part. Its runs would pass, because nodes that get no work return from every
// call, and servers without clients seldom exit.
func doubtDraft(p *Progress, facts Facts) {
	for _, op := range facts.Draft.EmptyOps {
		p.addUntested(fmt.Sprintf("the function of the operation %s is empty, so its requests have tested nothing (let it call the library, or delete the operation)", quote.Line(op)))
	}
	if !facts.Unchecked {
		return
	}
	for _, name := range facts.Draft.Unattached {
		p.addUntested(fmt.Sprintf("the workload %s is not attached, so the servers have had no client (fill it in, and call %[1]s.Attach(c); to look only for crashes, delete it)", name))
	}
}
