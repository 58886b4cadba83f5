//go:build go1.26

package draw

import "sync/atomic"

// A flag may be read by any goroutine.
type flag uint32

func (f *flag) isSet() bool { return atomic.LoadUint32((*uint32)(f)) == 1 }

func (f *flag) set(on bool) {
	var n uint32
	if on {
		n = 1
	}
	atomic.StoreUint32((*uint32)(f), n)
}

var inNode, ownDisk flag

// SetInNode says whether the code of a node runs, as opposed to a check or the function that describes the cluster.
func SetInNode(on bool) { inNode.set(on) }

// InNode reports what [SetInNode] has said.
func InNode() bool { return inNode.isSet() }

// SetOwnDisk says whether package os leads the running node to its simulated disk.
func SetOwnDisk(on bool) { ownDisk.set(on) }

// OwnDisk reports what [SetOwnDisk] has said.
func OwnDisk() bool { return ownDisk.isSet() }
