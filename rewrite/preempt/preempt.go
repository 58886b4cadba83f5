// Package preempt forwards to package simulator/preempt.
//
// Deprecated: Use [github.com/ijongo/ijongo/simulator/preempt].
package preempt

import "github.com/ijongo/ijongo/simulator/preempt"

// File calls [preempt.File].
func File(name string, text []byte, changed map[string]bool) ([]byte, error) {
	return preempt.File(name, text, changed)
}
