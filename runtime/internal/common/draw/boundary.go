//go:build go1.27

package draw

import "sync/atomic"

var inNode, ownDisk atomic.Bool

// SetInNode says whether the code of a node runs, as opposed to a check or the function that describes the cluster.
func SetInNode(on bool) { inNode.Store(on) }

// InNode reports what [SetInNode] has said.
func InNode() bool { return inNode.Load() }

// SetOwnDisk says whether package os leads the running node to its simulated disk.
func SetOwnDisk(on bool) { ownDisk.Store(on) }

// OwnDisk reports what [SetOwnDisk] has said.
func OwnDisk() bool { return ownDisk.Load() }
