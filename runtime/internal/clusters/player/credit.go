//go:build go1.27

package player

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/control"
	"github.com/ijongo/ijongo/runtime/internal/common/abi"
)

// beginCredit makes the simulator note in a control block what this process does for requests. It
// returns the function Credit of an ijon.SiteObserver.
func beginCredit(b *control.Block) func(site int) (request uint16, marks uint8) {
	c := abi.Crediting{Credit: &b.Credit, Marks: b.Sites.Marks[:]}
	must(credit(&c))
	return c.Visit
}
