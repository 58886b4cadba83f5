//go:build go1.27

package probe

import "sync"

// offers are the values by name.
var offers struct {
	sync.Mutex
	values map[string]any
}

// Offer publishes a value under a name, replacing any earlier one.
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
