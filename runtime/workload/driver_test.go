//go:build go1.27

package workload

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

type routedRun struct {
	spec.Run
	sticky bool
}

func (r routedRun) Sticky() bool { return r.sticky }

func TestStickyRouting(t *testing.T) {
	const operations = 300
	for _, c := range []struct {
		sticky, leader bool
		least, most    int // requests to other machines than b
	}{
		{sticky: false, leader: true, least: 250, most: 350},
		{sticky: true, leader: true, least: 10, most: 70},
		{sticky: true, leader: false, least: 170, most: 230},
	} {
		d, own, others := newDriver(newFake(t, 1, ""), "Set", patient), new(client), 0
		d.inside = &spec.Spec{Run: routedRun{sticky: c.sticky}}
		for range operations {
			d.anywhere(own, func(at route) *op {
				if at.machine == "b" {
					return new(op)
				}
				others++
				if c.leader {
					return &op{err: ErrRejected, ack: never}
				}
				return new(op)
			})
		}
		if others < c.least || others > c.most {
			t.Errorf("%+v: %d requests have gone to other machines", c, others)
		}
	}
}
