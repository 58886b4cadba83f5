//go:build go1.27

package nodes

import "github.com/ijongo/ijongo/runtime/internal/nodes/environment"

// NewHarness lets the examples play a scenario, although they have no *testing.F for Fuzz.
func NewHarness[N Node[M], M any](describe func(*Cluster[N, M])) (*environment.Harness, error) {
	return environment.NewHarness(describerOf(describe), nil)
}
