//go:build go1.27

package executor

import (
	"testing"

	"github.com/ijongo/ijongo/runtime/internal/common/abi"
	"github.com/ijongo/ijongo/runtime/internal/common/run"
)

func TestARunGetsTheCallSitesOfEarlierOnes(t *testing.T) {
	e := &Executor{head: new(abi.Head), request: &run.Request{Alive: func([]byte) {}}}
	e.callSites, e.head.CallSites = abi.CallSites{1, 2, 0}, abi.CallSites{0, 3, 4}
	if got := e.newExecution().head.CallSites; got != (abi.CallSites{1, 3, 4}) {
		t.Errorf("the table begins with %v", got[:3])
	}
}
