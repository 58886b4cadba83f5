//go:build go1.27

package nodes

// MayStall marks a callback that can be slow, such as the application's Apply. It returns at once, unless a step such as
// "stall apply on a for 2s" or "when callback apply: delay it by 1s" makes it wait. Meanwhile other nodes and the node's
// other goroutines go on.
func (e *Env[M]) MayStall(callback string) { e.process.MayStall(callback) }

// MayFail is like [Env.MayStall] for a callback that can also fail. It returns an error during a step such as
// "fail store on a for 1s":
//
//	if err := s.env.MayFail("store"); err != nil {
//		return err
//	}
func (e *Env[M]) MayFail(callback string) error { return e.process.MayFail(callback) }

// Stalled reports whether [Env.MayStall] would wait for a stall. It is for a node without goroutines that keeps
// asynchronous work in a queue. The node leaves the work there, and asks again at a later event.
func (e *Env[M]) Stalled(callback string) bool { return e.process.Stalled(callback) }

// Exit ends the node's process, as a server does after an error of its disk. The node loses its memory, and starts
// again after Cluster.Timeout. Exit does not return.
func (e *Env[M]) Exit() { e.process.Exit() }
