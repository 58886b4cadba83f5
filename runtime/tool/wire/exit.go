//go:build go1.27

package wire

import "strings"

// ExitCheck is the check that fails when a machine of a cluster ends by itself. The key of
// the failure has the panic or the last message after it.
const ExitCheck = "no machine ends by itself"

// refines reports whether key is that of an exit, and old the one key that earlier releases
// stored for all exits but panics.
func refines(key, old string) bool {
	const prefix = ExitCheck + ", "
	return old == ExitCheck && strings.HasPrefix(key, prefix) &&
		!strings.HasPrefix(key, prefix+"panic: ") && !strings.HasPrefix(key, prefix+"fatal error: ")
}
