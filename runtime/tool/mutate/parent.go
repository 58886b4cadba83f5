//go:build go1.27

package mutate

import "github.com/ijongo/ijongo/runtime/tool/probe"

// A Parent is an input to make variants from, and what its run has shown that helps to
// change it.
type Parent struct {
	Data  []byte
	NewAt []int // units up to and with those that brought something new, rising

	Operands []probe.Operands // that annotations have compared
}

// None stands in for a parent where there is none to splice with.
var None = new(Parent)
