//go:build go1.27

package probe

import "slices"

// Dictionary returns the constants that the instrumented code compares against, and
// the words of the user's dictionary. Each integer appears in several encodings.
func Dictionary() []string { return slices.Clone(injected.Dictionary) }
