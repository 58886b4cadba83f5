//go:build go1.27

// Package network has the links between nodes: the messages that wait on them, and the faults that are in force there.
// It does not look into a message, and calls no node. Package environment decides when a message is sent or arrives.
package network
