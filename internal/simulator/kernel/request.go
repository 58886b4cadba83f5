//go:build linux

package kernel

// Data on a socket carries the request for which its writer has worked, and its reader works for
// that request from then on. Only the goroutines of a simulated process have requests, so that
// process replaces these functions.
var (
	callerRequest = func() uint16 { return 0 }
	workFor       = func(request uint16) {}
)
