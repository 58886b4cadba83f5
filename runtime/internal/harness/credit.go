//go:build go1.26

package harness

import (
	"github.com/ijongo/ijongo/runtime/internal/abi"
	"github.com/ijongo/ijongo/runtime/internal/control"
)

// beginCredit makes the simulator note in a control block what this process does for requests. It
// returns the function Credit of an ijon.Observer.
func beginCredit(b *control.Block) func(site int) (request uint16, marks uint8) {
	c := abi.Crediting{Credit: &b.Credit, Marks: b.Sites.Marks[:]}
	must(credit(&c))
	return c.Visit
}
