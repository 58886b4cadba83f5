package kernel

import _ "unsafe"

//go:linkname simRand runtime.simRand
func simRand() uint64

func init() { programRandom = func(*Kernel) uint64 { return simRand() } }
