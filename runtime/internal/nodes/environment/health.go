//go:build go1.27

package environment

import (
	"slices"
	"time"

	"github.com/ijongo/ijongo/runtime/internal/common/nemesis"
)

// This file says since when the cluster has been without faults.

// A health has the latest fault of a run. Unlike a [mildness], it forgets faults that are long over.
type health struct {
	faultAt time.Duration // when any was last in force, on the network's clock; -never if none has been
	slowFor time.Duration // for how long readers have been stalled without a break
}

// SlowReader is the callback of [StreamEnd.Drain]. Any application may be that slow, so up to a timeout it is no fault.
const SlowReader = "reader"

// passHealth is called when time has passed.
func (fs *faults) passHealth(d time.Duration) {
	if len(fs.current.spec.Checks.Accepts) == 0 && fs.scheduler == nil { // streams need goroutines
		return
	}
	h := &fs.health
	h.slowFor += d
	if !slices.ContainsFunc(fs.troubles, trouble.slowsReader) {
		h.slowFor = 0
	}
	if h.slowFor > fs.current.spec.Timeout || fs.hasFaultBeyondReaders() {
		h.faultAt = fs.clocks.Now()
	}
}

func (t trouble) slowsReader() bool { return t.Verb == nemesis.Stall && t.Callback == SlowReader }

// isCalmSince reports whether no fault has been in force since a time on the network's clock. Clocks that have drifted
// apart stay so, and liars never stop.
func (fs *faults) isCalmSince(t time.Duration) bool {
	return fs.current.spec.Faulty == 0 && !fs.clocks.HaveDrifted() && fs.health.faultAt <= t && !fs.hasFaultBeyondReaders()
}
