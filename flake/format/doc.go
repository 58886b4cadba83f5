// Package format writes the results of a search over seeds as text, JSON lines, the events
// of go test -json, JUnit XML and annotations for GitHub.
package format
