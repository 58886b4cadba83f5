//go:build go1.27

package secret

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"sync"
)

// Public returns a function that reports whether a text is no secret, because a program contains it, or one of some
// other texts does. If the program cannot be read, none of its texts is public.
func Public(program string, others ...string) func(text string) bool {
	var known sync.Map // few texts are ever asked for, so the answers are kept in place of the program
	return func(text string) bool {
		if isPublic, ok := known.Load(text); ok {
			return isPublic.(bool)
		}
		isPublic := slices.ContainsFunc(others, func(other string) bool { return strings.Contains(other, text) })
		if !isPublic {
			data, err := os.ReadFile(program)
			isPublic = err == nil && bytes.Contains(data, []byte(text))
		}
		known.Store(text, isPublic)
		return isPublic
	}
}
