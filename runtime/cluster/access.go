//go:build go1.27

package cluster

import (
	"github.com/ijongo/ijongo/runtime/internal/clusters/operation"
	"github.com/ijongo/ijongo/runtime/internal/clusters/spec"
)

// This is what package calls needs: a cluster's inside.
func init() {
	spec.Detail = func(op any, d operation.Details) { op.(*Move).details = d }
	spec.SetRare = func(op any, rare func(int) []string) { op.(*Move).rare = rare }
	spec.Access = func(cluster any) (*spec.Spec, func(error)) {
		c := cluster.(*Cluster)
		return &c.spec, c.refuse
	}
}
