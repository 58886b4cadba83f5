package sync

import _ "unsafe"

// simMigrated reports whether Pool.Get is to miss what was put last.
//
//go:linkname simMigrated runtime.simMigrated
func simMigrated() bool
