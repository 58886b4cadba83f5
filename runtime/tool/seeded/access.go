//go:build go1.27

package seeded

import "github.com/ijongo/ijongo/runtime/internal/common/draw"

// These functions precede the accesses of the code under test, at which a goroutine of a node can be stopped. Package
// goroutines knows them by their names.

func Atomic()  { access() } // a function or method of sync/atomic
func Map()     { access() } // a method of sync.Map
func TryLock() { access() }
func Go()      { access() } // a go statement
func Write()   { access() } // to a connection, a file or a transport
func File()    { access() } // another call on files

//go:norace
func access() {
	if f := draw.OnAccess; f != nil {
		f()
	}
}

// Repeat begins each iteration of a loop in the files of the harness.
//
//go:norace
func (*Place) Repeat() { draw.Repeats++ }
