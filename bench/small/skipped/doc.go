// Package skipped is a store of streams with the bug of nats-server 8404: calls while a replica is away.
//
// A snapshot describes the deleted messages of a stream as ranges. A replica that catches up ignores
// a range that ends after its own last message, as if it had none of those messages. It keeps a deleted
// message if the range begins with one that it has.
package skipped
