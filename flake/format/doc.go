// Package format writes the results of a search over seeds as text, JSON lines and
// JUnit XML.
package format
