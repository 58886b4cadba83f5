package sysrand

import _ "unsafe"

// simBytes fills b if the process is simulated, and reports whether it is.
//
//go:linkname simBytes
func simBytes(b []byte) bool

// Simulated reports whether random numbers follow from a seed.
func Simulated() bool { return simBytes(nil) }
