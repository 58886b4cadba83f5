//go:build go1.27

package executor

import (
	"slices"
	"testing"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestFinalCheckSeesOnlyWhatPrecedesItsLastAttempt(t *testing.T) {
	block := new(control.Block)
	for _, began := range []time.Duration{5, 7} {
		block.Status.Readings.Begin("equal", &block.Credit, began)
	}
	block.Status.AlwaysAt = 9
	c := &spec.Spec{Finally: []spec.Check{{Name: "equal"}}, Always: []spec.Check{{Name: "one leader"}}}
	want := []wire.PastCheck{{Name: "equal", Role: wire.Final, Made: 7, Closed: 7}, {Name: "one leader", Made: 9}}
	if got := pastChecks(c, block); !slices.Equal(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
	c.Finally = nil
	if got := pastChecks(c, block); len(got) != 1 || got[0].Closed != 9 {
		t.Errorf("without a final check: got %+v, want the other closed at 9", got)
	}
}
