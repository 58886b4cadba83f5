// Package shrink looks for a smaller input with the same failure.
package shrink
