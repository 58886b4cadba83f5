// Package recreated is a store of streams with the bug of nats-server 8413: calls while a replica is away.
//
// A replica that catches up from a snapshot keeps the messages that it has, and takes only the later
// ones. It knows a stream by its name alone. If the stream was deleted and created again while the
// replica was away, the replica keeps the messages of the old one.
package recreated
