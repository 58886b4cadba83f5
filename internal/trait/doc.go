// Package trait compares runs of a cluster by what they have done.
package trait
