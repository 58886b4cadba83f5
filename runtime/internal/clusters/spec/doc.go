//go:build go1.27

// Package spec is the plain description of a cluster, which package cluster yields to the harness
// and the executor.
package spec
