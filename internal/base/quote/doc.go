// Package quote keeps text from the code under test from being interpreted
// where it is printed: by a shell, by a terminal, by GitHub Actions, or as Markdown.
//
// Messages and logs come from the code under test, so ijongo escapes their control characters and GitHub's workflow
// commands. It does not alter the output of go test, or source and diffs written to a pipe or file.
package quote
