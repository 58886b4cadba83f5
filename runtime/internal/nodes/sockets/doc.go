//go:build go1.27

// Package sockets turns the messages of nodes into streams and datagrams, with the interfaces of package net.
//
// A [Host] has the sockets of one process. It sends each [Packet] as a message of the world, which may lose, duplicate
// or reorder it. A datagram suffers that. A stream repairs it, as TCP does, but needs no acknowledgments: the world
// tells the sender of each loss. So a write costs one message.
//
// Calls have the results that they have on Linux, as TestSocketsAgree_Slow of package simulator checks. The rules that
// need no packets are those of the simulated kernel, in rules.go.
//
// Only the simulator's scheduler may run this code. It lets one goroutine run at a time, and never stops one in this
// package, so there are no locks.
package sockets
