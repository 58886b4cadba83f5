package migrate

import "regexp"

// formatField returns an expression for the field Format of a JSON file, with a value that matches a pattern.
func formatField(value string) *regexp.Regexp { return regexp.MustCompile(`("Format"\s*:\s*)` + value) }

// setFormat converts a JSON file whose old version is a subset of the current one. It replaces the value of a
// [formatField]. Versions have the same length, so errors still name the right column.
func setFormat(text []byte, old *regexp.Regexp, value string) []byte {
	return old.ReplaceAll(text, []byte("${1}"+value))
}
