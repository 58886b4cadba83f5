package stored

import "testing"

func FuzzClamp(f *testing.F) {
	f.Fuzz(func(t *testing.T, n byte) { Clamp(n) })
}
