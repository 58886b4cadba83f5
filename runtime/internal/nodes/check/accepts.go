//go:build go1.27

package check

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/nodes/course"
)

// An Acceptance says that a healthy node does not reject an operation.
type Acceptance struct {
	Op     int
	After  time.Duration       // the time without faults after which the nodes are healthy
	Should func(node any) bool // or nil for every node
}

// accepts checks that no request is rejected while the cluster is healthy from the request to its rejection.
type accepts struct {
	*context
	due map[uint64]dueRequest // by ID
}

// A dueRequest is one that its node has to accept.
type dueRequest struct {
	*Acceptance
	madeAt time.Duration
}

func newAccepts(c *context) any {
	for _, a := range c.Accepts {
		c.evidence.noteOccasion(Accepts, c.Ops[a.Op].Name, Unmet)
	}
	return &accepts{c, map[uint64]dueRequest{}}
}

func (c *accepts) observe(e Event) {
	if e.Kind == Requested {
		c.noteRequest(&e)
	} else if r, isDue := c.due[e.Request]; isDue && c.isHealthy(r) {
		c.fail(Failure{Check: Accepts, State: c.Ops[r.Op].Name}, "%s rejects %s, although there has been no fault since %v before that request",
			course.Name(e.Node), c.history.RequestName(e.Request), r.After)
	}
}

func (c *accepts) noteRequest(e *Event) {
	i := slices.IndexFunc(c.Accepts, func(a Acceptance) bool { return a.Op == e.Op })
	if i < 0 || e.IsBusy {
		return
	}
	r := dueRequest{&c.Accepts[i], e.At}
	if c.isHealthy(r) && (r.Should == nil || r.Should(c.Node(e.Node))) {
		c.evidence.noteOccasion(Accepts, c.Ops[e.Op].Name, Applied)
		c.due[e.Request] = r
	}
}

// isHealthy reports whether the cluster has been healthy since a request was made. After their first start the nodes get
// as long as after a fault.
func (c *accepts) isHealthy(r dueRequest) bool {
	return r.madeAt >= r.After && !c.isWaived() && c.IsCalmSince(r.madeAt-r.After)
}
