// Package transfer is a bank whose bug is a leader change between two messages, as in nats-server 7297.
//
// A transfer is two entries, a debit and a credit. A new leader completes the transfers that it finds
// open. The machine that began one does not know of that, and sends its own credit to the new leader.
// The second credit is applied too.
package transfer
