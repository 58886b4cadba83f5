// Package quote keeps text from the code under test from being interpreted
// where it is printed: by a shell, by a terminal, by GitHub Actions, or as Markdown.
package quote
