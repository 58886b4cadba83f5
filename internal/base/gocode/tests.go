package gocode

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// IsTest reports whether go test takes a function of that name: no lower-case letter
// follows the prefix, so that Testing is no test.
func IsTest(name, prefix string) bool {
	rest, ok := strings.CutPrefix(name, prefix)
	r, _ := utf8.DecodeRuneInString(rest)
	return ok && !unicode.IsLower(r)
}

// IsTestFile reports whether a Go file is one of tests.
func IsTestFile(name string) bool { return strings.HasSuffix(name, "_test.go") }
