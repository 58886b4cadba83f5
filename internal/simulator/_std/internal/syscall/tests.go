package kernel

import _ "unsafe"

//go:linkname simSetRestart runtime.simSetRestart
func simSetRestart(forkable, children func() bool, restart func(seed uint64))

//go:linkname simListings runtime.simListings
func simListings() bool

// This runs before the init function of sim.go, which makes the kernel.
func init() {
	shufflesListings = simListings
	simSetRestart(func() bool { return self.k.forkable() }, func() bool { return self.k.parent }, func(seed uint64) { self.k.restart(seed) })
}
