//go:build go1.27

package spec

import "github.com/ijongo/ijongo/runtime/internal/clusters/operation"

// Access is what other packages of this module may do with a *cluster.Cluster, beyond its API.
// Package cluster sets it.
var Access func(cluster any) (s *Spec, refuse func(mistake error))

// Detail gives a *cluster.Move its details. Package cluster sets it.
var Detail func(op any, d operation.Details)

// SetRare gives a *cluster.Move the function that returns the rare values of its argument with some index.
// Package cluster sets it.
var SetRare func(op any, rare func(arg int) []string)

// NotCalled is the error of a request that has not got as far as the call that it stands for. Its step
// has had no effect.
type NotCalled struct{ Err error }

func (e NotCalled) Error() string { return e.Err.Error() }
func (e NotCalled) Unwrap() error { return e.Err }
