package spec

// Access is what other packages of this module may do with a *cluster.Cluster, beyond its API.
// Package cluster sets it.
var Access func(cluster interface{}) (s *Spec, refuse func(mistake error))
