//go:build go1.27

// Package compiled has the form in which a cluster plays a scenario, the [Script]. In it the names of machines,
// states, versions and operations are looked up. It has no pointers, so that processes can share it.
package compiled
