//go:build go1.27

// Package consistency has the checks that the workloads of clusters share with the harness of nodes:
// whether the history of a register is linearizable, and where the states of two replicas differ.
package consistency
