package cluster

import (
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/internal/spec"
)

// This is what package calls needs: a cluster's inside.
func init() {
	spec.Detail = func(move interface{}, d operation.Details) { move.(*Move).details = d }
	spec.SetRare = func(move interface{}, rare func(int) []string) { move.(*Move).rare = rare }
	spec.Access = func(cluster interface{}) (*spec.Spec, func(error)) {
		c := cluster.(*Cluster)
		return &c.spec, c.refuse
	}
}
