// Package kit is what the small servers of the benchmark share: requests over UDP, a log that Raft
// replicates, and 56 methods that hide each server's own. All of it is meant to be correct.
//
// A server is an [App] on a [Node], as etcd is an application of its Raft library:
//
//	func Main(node *kit.Node) { node.Run(&server{node: node}) }
//
//	func (s *server) Serve(r kit.Request) (string, error) { return s.node.Propose(r) }
//	func (s *server) Apply(r kit.Request) (string, error) { ... }
//
// Besides the App's methods, every node serves these:
//
//	snapshot      replace the machine's log by a snapshot, as it does by itself every 32 entries
//	stepdown      ask a leader to hand over to another machine
//	inspect       catch up, and return the whole state; for the final checks
//	setQuota ...  the [Features] of the App's objects
//
// The features are the haystack. Like most of a real system's API they succeed only after other
// calls, write to the log, and take and release locks, so that a search cannot tell them from the
// methods that matter. Package harness makes moves of them.
package kit

//go:generate go run ./gen methods.go
