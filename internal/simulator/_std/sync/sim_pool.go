package sync

import _ "unsafe"

// simMigrated reports whether Pool.Get is to miss what was put last.
//
//go:linkname simMigrated runtime.simMigrated
func simMigrated() bool

// simInHostedRun reports whether the process is making a run of nodes with goroutines.
//
//go:linkname simInHostedRun runtime.simInHostedRun
func simInHostedRun() bool
