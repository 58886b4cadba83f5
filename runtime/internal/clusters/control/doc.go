//go:build go1.27

// Package control is what the executor and the processes of a run share: the control block in
// memory ([Block]), and a directory ([Dir]) with the run's output, feedback and failure.
package control
