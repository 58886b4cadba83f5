//go:build go1.27

package control

import (
	"fmt"
	"testing"

	"github.com/ijongo/ijongo/runtime/tool/wire"
)

func TestNoErrorIsLost(t *testing.T) {
	e := new(Errors)
	const causes = len(e.causes) + 3
	for i := range 2 * causes {
		e.Count(fmt.Sprintf("request %d: %c has failed", i, 'A'+i%causes))
	}
	var a wire.Account
	e.AddTo(&a)
	if first, last := a.Errors[0], a.Errors[len(a.Errors)-1]; first.Cause != "A has failed" || first.Count != 2 || last.Cause != wire.OtherErrors || last.Count != 6 {
		t.Errorf("the errors are %v", a.Errors)
	}
	if n := testing.AllocsPerRun(10, func() { e.Count("request 7: A has failed") }); n > 0 {
		t.Errorf("counting makes %v allocations", n)
	}
}
