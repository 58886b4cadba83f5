// Package cause finds what the failure of a scenario needs.
package cause
