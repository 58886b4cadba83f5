package http

import _ "unsafe"

//go:linkname simOwnTransport runtime.simTransport
func simOwnTransport() *any

// simTransport is DefaultTransport. Machines that share a process have a copy each: a
// connection belongs to the machine that has made it.
func simTransport() RoundTripper {
	own := simOwnTransport()
	shared, ok := DefaultTransport.(*Transport)
	if own == nil || !ok {
		return DefaultTransport
	}
	if *own == nil {
		*own = shared.Clone()
	}
	return (*own).(*Transport)
}
