// Package kernel forwards to package simulator/kernel.
//
// Deprecated: Use [github.com/ijongo/ijongo/simulator/kernel].
package kernel
