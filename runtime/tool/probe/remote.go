//go:build go1.27

package probe

// remote is what [Remote] sets.
var remote struct {
	on       bool
	counters []byte
}

// Remote declares that runs happen in other processes, and that this one only merges their
// feedback, with [Run.Add] and into [Counters]. Call it before [Enable].
//
// What this process executes then adds nothing: annotations stay off, and instrumented code
// does not write to those counters. Packages start goroutines and timers when they are
// initialized, which would count whenever they happened to run.
func Remote() { remote.on, remote.counters = true, make([]byte, len(Counters())) }
