// Package stored has a property that the first campaign found violated, with a limit of 200.
package stored

const limit = 100

// Clamp returns n, or the limit if that is less.
func Clamp(n byte) byte {
	if n > limit {
		n = limit
	}
	//ijon:always small = n <= 100
	return n
}
