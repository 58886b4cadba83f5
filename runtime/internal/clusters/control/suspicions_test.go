//go:build go1.27

package control

import (
	"testing"

	ijon "github.com/ijongo/ijongo/runtime"
)

func TestSuspicionsAreToldApart(t *testing.T) {
	for _, added := range []int{0, 63, 64, ijon.MaxFollowed - 1} {
		var set Suspicions
		set.Add(added)
		for i := range ijon.MaxFollowed {
			if got := set.Has(i); got != (i == added) {
				t.Fatalf("after Add(%d), Has(%d) is %v", added, i, got)
			}
		}
	}
}
