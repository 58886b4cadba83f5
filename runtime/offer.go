//go:build go1.27

package ijon

import "sync"

// offers are the values by name.
var offers struct {
	sync.Mutex
	values map[string]any
}

// Offer publishes a value under a name, replacing any earlier one. A file that a
// sidecar adds to the system under test uses it to expose unexported functionality,
// and the harness fetches it with [Offered]. Neither imports the other, so the harness
// also builds without that file.
func Offer(name string, v any) {
	offers.Lock()
	defer offers.Unlock()
	if offers.values == nil {
		offers.values = make(map[string]any)
	}
	offers.values[name] = v
}

// Offered returns the value published under the name, or nil, as in an uninstrumented
// build.
func Offered(name string) any {
	offers.Lock()
	defer offers.Unlock()
	return offers.values[name]
}
