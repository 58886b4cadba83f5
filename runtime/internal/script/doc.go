//go:build go1.26

// Package script compiles a scenario for one cluster: it looks up the names of machines, states,
// versions and operations. The result has no pointers, so that processes can share it.
package script
