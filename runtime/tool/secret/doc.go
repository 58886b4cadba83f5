//go:build go1.27

// Package secret keeps the values of environment variables out of texts. A server that logs its configuration would
// otherwise put its password into timelines, reports and the key of its failure.
//
// A program seldom prints a value as it is. It takes the password out of a URL, encodes it for a header, or cuts it
// short. So a [Hider] looks for each part of a value (parts.go) in each encoding (forms.go), and for long fragments of
// those that are no ordinary words. It leaves alone what the program itself contains, because that is in its source.
package secret
