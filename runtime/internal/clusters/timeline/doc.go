//go:build go1.27

// Package timeline reads what a run has written, as typed records: the output of its machines,
// its steps, packets and lost writes.
package timeline
