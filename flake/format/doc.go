// Package format writes the results of a search over seeds as text, JSON lines, the events
// of go test -json, JUnit XML and annotations for GitHub.
//
// This package is a part of the ijongo tool. A harness need not import it.
package format
