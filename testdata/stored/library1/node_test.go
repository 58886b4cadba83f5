package library

import (
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
	"github.com/ijongo/ijongo/runtime/sim"
	"github.com/ijongo/ijongo/runtime/tool/probe"
)

var format = sim.Format{Kinds: []ijon.Kind{{Name: "reset"}}}

func FuzzNode(f *testing.F) { sim.Fuzz(f, &format, &harness{}) }

type harness struct{ node Node }

func (h *harness) Begin([]byte)           { *h = harness{} }
func (h *harness) Settle() *sim.Violation { return nil }

func (h *harness) Play(e sim.Event) *sim.Violation {
	h.node.Count()
	h.node.Reset()
	if h.node.Timeout == 0 && probe.Rand()%4 == 0 {
		return &sim.Violation{Oracle: "timeout", Detail: "the timeout is zero"}
	}
	return nil
}
