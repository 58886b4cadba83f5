//go:build !linux

package module

import "errors"

// exchange swaps two directories at one moment, where the system can.
func exchange(a, b string) error { return errors.ErrUnsupported }
