package cluster

import (
	"os"

	"github.com/ijongo/ijongo/runtime/internal/harness"
	"github.com/ijongo/ijongo/runtime/internal/locks"
	"github.com/ijongo/ijongo/runtime/internal/operation"
	"github.com/ijongo/ijongo/runtime/internal/spec"
)

// This is what package calls needs: a cluster's inside, and an answer from the machines that run
// other programs, which do not import it.
func init() {
	spec.Detail = func(move interface{}, d operation.Details) { move.(*Move).details = d }
	spec.SetRare = func(move interface{}, rare func(int) []string) { move.(*Move).rare = rare }
	spec.Access = func(cluster interface{}) (*spec.Spec, func(error)) {
		c := cluster.(*Cluster)
		return &c.spec, c.refuse
	}
	if os.Getenv(locks.Env) == "" {
		return
	}
	if machine, _ := harness.Machine(); machine > 0 {
		locks.Serve()
	}
}
